package io.embeddedcluster.rabbitmq.junit;

import io.embeddedcluster.rabbitmq.QueueType;
import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** A durable queue that exists before the test begins. */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({})
public @interface RabbitQueue {

    /** {@return the name} */
    String name();

    /** {@return how the queue keeps its messages} */
    QueueType type() default QueueType.QUORUM;

    /** {@return the arguments, each as {@code key=value}, such as {@code x-delivery-limit=3}} */
    String[] arguments() default {};
}
