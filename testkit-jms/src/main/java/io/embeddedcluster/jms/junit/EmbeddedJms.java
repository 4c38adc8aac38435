package io.embeddedcluster.jms.junit;

import io.embeddedcluster.jms.JmsBroker;
import io.embeddedcluster.world.Lifetime;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives a test class or method a running Artemis or ActiveMQ Classic broker, or a pair of them.
 *
 * <p>Methods and constructors can have parameters of these types: {@link io.embeddedcluster.jms.JmsCluster}, and the {@code ConnectionFactory} of {@code
 * jakarta.jms} or {@code javax.jms}. The factory comes from the client in your own project: the broker's own client, or else activemq-client, or else Qpid
 * JMS. Its connections fail over, and are closed after the test.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(JmsExtension.class)
public @interface EmbeddedJms {

    /** {@return which broker runs} */
    JmsBroker broker() default JmsBroker.ARTEMIS;

    /** {@return the number of brokers: 1, or 2 for a pair} */
    int nodes() default 1;

    /** {@return the durable queues that exist before the test begins} */
    String[] queues() default {};

    /** {@return the topics that exist before the test begins} */
    String[] topics() default {};

    /** {@return configs of all brokers, each as {@code key=value}, by the broker's own names} {@link io.embeddedcluster.jms.JmsClusterBuilder#config} has the rules. */
    String[] config() default {};

    /** {@return whether the nodes record what their clients ask and are answered} */
    boolean history() default false;

    /** {@return the seed of the faults; 0 for a random seed} */
    long seed() default 0;

    /** {@return how long the cluster lives} */
    Lifetime lifetime() default Lifetime.CLASS;
}
