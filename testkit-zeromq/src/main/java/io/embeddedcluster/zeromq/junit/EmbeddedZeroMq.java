package io.embeddedcluster.zeromq.junit;

import io.embeddedcluster.world.Lifetime;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives a test class or method a link between ZeroMQ sockets. Methods and constructors can have a parameter of the type {@link
 * io.embeddedcluster.zeromq.ZeroMqLink}. Each test method has its own link, unless its lifetime says otherwise.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(ZeroMqExtension.class)
public @interface EmbeddedZeroMq {
    /** {@return a word for the journal, and for the check of effects} */
    String name() default "zeromq";

    /** {@return the endpoint of the socket that binds, as {@code tcp://127.0.0.1:5555}; empty if the link must choose a free endpoint} */
    String boundEndpoint() default "";

    /** {@return whether the link records each message} */
    boolean history() default false;

    /** {@return the seed of the faults; 0 for a random seed} */
    long seed() default 0;

    /** {@return how long the link lives: {@code METHOD} or {@code CLASS}} */
    Lifetime lifetime() default Lifetime.METHOD;
}
