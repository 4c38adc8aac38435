package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.spring.internal.bean.SpringSystem;

/** Finds the Kafka cluster of a Spring test. */
public final class SpringClusterOwner extends SpringOwner {

    /** Called by the extension. */
    public SpringClusterOwner() {
        super("io.embeddedcluster.junit5.EmbeddedCluster");
    }

    @Override
    SpringSystem<?> system() {
        return KafkaSpringSystem.KAFKA;
    }
}
