package io.embeddedcluster.spring;

import io.embeddedcluster.spring.internal.bean.SpringSystem;

/**
 * Finds the RocketMQ cluster of a Spring test. This class is public only because the extension loads it as a service.
 *
 * @hidden
 */
public final class SpringRocketMqOwner extends SpringOwner {

    /** Called by the extension. */
    public SpringRocketMqOwner() {
        super("io.embeddedcluster.rocketmq.junit.EmbeddedRocketMq");
    }

    @Override
    SpringSystem<?> system() {
        return RocketMqSpringSystem.ROCKETMQ;
    }
}
