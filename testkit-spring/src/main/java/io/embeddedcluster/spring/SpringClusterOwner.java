package io.embeddedcluster.spring;

import io.embeddedcluster.spring.internal.bean.SpringSystem;

/**
 * Finds the Kafka cluster of a Spring test. This class is public only because the extension loads it as a service.
 *
 * @hidden
 */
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
