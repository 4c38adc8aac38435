package io.embeddedcluster.spring;

import io.embeddedcluster.spring.internal.bean.SpringSystem;

/**
 * Finds the RabbitMQ cluster of a Spring test. This class is public only because the extension loads it as a service.
 *
 * @hidden
 */
public final class SpringRabbitOwner extends SpringOwner {

    /** Called by the extension. */
    public SpringRabbitOwner() {
        super("io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit");
    }

    @Override
    SpringSystem<?> system() {
        return RabbitSpringSystem.RABBITMQ;
    }
}
