package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.spring.internal.bean.SpringSystem;

/** Finds the RabbitMQ cluster of a Spring test. */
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
