package io.embeddedcluster.toy;

import io.embeddedcluster.world.Lifetime;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.junit.jupiter.api.extension.ExtendWith;

/** Gives a test class or method a running {@link Toy}. */
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(ToySystem.Extension.class)
@interface ToyCluster {

    long seed() default 0;

    Lifetime lifetime() default Lifetime.CLASS;
}
