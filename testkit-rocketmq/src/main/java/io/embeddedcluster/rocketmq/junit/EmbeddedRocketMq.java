package io.embeddedcluster.rocketmq.junit;

import io.embeddedcluster.world.Lifetime;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives a test class or method running RocketMQ name servers and brokers.
 *
 * <p>Methods and constructors can have parameters of these types: {@link io.embeddedcluster.rocketmq.RocketMqCluster}, a started {@code
 * DefaultMQProducer}, and a {@code TransactionMQProducer}, {@code DefaultMQPushConsumer} or {@code DefaultLitePullConsumer} that the test starts
 * itself. The clients come from your own project, and are shut down after the test.
 *
 * <p>These clients find a new master quickly: they poll the name servers every 100 ms, and send a heartbeat every 500 ms.
 * A producer has a send timeout of 10 s, and a consumer has the setting {@code CONSUME_FROM_FIRST_OFFSET}.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(RocketMqExtension.class)
public @interface EmbeddedRocketMq {

    /** {@return the number of name servers, 1 to 5} */
    int nameServers() default 1;

    /** {@return the number of groups of brokers, 1 to 8} */
    int groups() default 1;

    /** {@return the number of brokers in each group, with the master; 1 to 5} */
    int replicasPerGroup() default 1;

    /** {@return the topics that have their routes before the test begins: {@code orders} for four queues in each group, or {@code orders:1}} */
    String[] topics() default {};

    /** {@return configs of all nodes, each as {@code key=value}, by RocketMQ's names} */
    String[] config() default {};

    /** {@return whether the nodes record what their clients ask and are answered} */
    boolean history() default false;

    /** {@return the seed of all random numbers; 0 for a random seed} */
    long seed() default 0;

    /** {@return how long the cluster lives} */
    Lifetime lifetime() default Lifetime.CLASS;
}
