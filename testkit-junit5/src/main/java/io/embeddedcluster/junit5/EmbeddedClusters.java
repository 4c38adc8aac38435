package io.embeddedcluster.junit5;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/** Holds the repeated {@link EmbeddedCluster} annotations of a class or method. The compiler writes it for you. */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(EmbeddedClusterExtension.class)
public @interface EmbeddedClusters {

    /** {@return the clusters, which must have different names} */
    EmbeddedCluster[] value();
}
