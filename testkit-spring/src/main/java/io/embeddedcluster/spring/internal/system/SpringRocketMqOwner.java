package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.spring.internal.bean.SpringSystem;

/** Finds the RocketMQ cluster of a Spring test. */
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
