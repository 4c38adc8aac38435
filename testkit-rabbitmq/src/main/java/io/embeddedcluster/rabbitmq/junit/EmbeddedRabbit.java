package io.embeddedcluster.rabbitmq.junit;

import io.embeddedcluster.world.Lifetime;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives a test class or method a running RabbitMQ cluster.
 *
 * <p>Methods and constructors can have parameters of these types: {@link io.embeddedcluster.rabbitmq.RabbitCluster}; and of amqp-client, {@code
 * ConnectionFactory}, {@code Connection} and {@code Channel}. The clients come from your own project, with its version and the defaults of the
 * client. They know all nodes, and are closed after the test.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(RabbitExtension.class)
public @interface EmbeddedRabbit {

    /** {@return the number of nodes, from 1 to 7} */
    int nodes() default 3;

    /** {@return the release whose answers the nodes give: {@code 3.13}, {@code 4.2} or {@code 4.3}} By default, they answer as 4.2. */
    String rabbitVersion() default "";

    /**
     * {@return the plugins to enable; the nodes have only {@code rabbitmq_delayed_message_exchange}}
     * {@link io.embeddedcluster.rabbitmq.RabbitClusterBuilder#plugin} has the rules of delayed messages.
     */
    String[] plugins() default {};

    /** {@return the queues that exist before the test begins} */
    RabbitQueue[] queues() default {};

    /**
     * {@return a file that RabbitMQ has exported, as a resource of the class path or as a path; the nodes import it before they declare the queues}
     * {@link io.embeddedcluster.rabbitmq.RabbitClusterBuilder#definitions} says which parts they import.
     */
    String definitions() default "";

    /** {@return whether clients must use TLS; injected clients trust the nodes} */
    boolean tls() default false;

    /** {@return configs of all nodes, each as {@code key=value}, named as in {@code rabbitmq.conf}} */
    String[] config() default {};

    /**
     * {@return a {@code rabbitmq.conf}, as a resource of the class path or as a path; {@link #config} replaces its lines}
     * {@link io.embeddedcluster.rabbitmq.RabbitClusterBuilder#configFile} has the rules for this file.
     */
    String configFile() default "";

    /**
     * {@return whether the start skips, and names, the parts of the config file and of the definitions that the testkit lacks}
     * {@link io.embeddedcluster.rabbitmq.RabbitClusterBuilder#skipUnsupported} has the rules.
     */
    boolean skipUnsupported() default false;

    /** {@return whether the nodes record what their clients ask and are answered} */
    boolean history() default false;

    /**
     * {@return which nodes run: {@code embedded} for the nodes of the testkit, or {@code rabbitmq} for processes of {@code rabbitmq-server}}
     * By default, the setting {@code embeddedrabbit.engine} decides. If the machine lacks the program, the test fails.
     */
    String engine() default "";

    /** {@return the seed of all random choices; 0 for a random seed} */
    long seed() default 0;

    /** {@return how long the cluster lives} */
    Lifetime lifetime() default Lifetime.CLASS;
}
