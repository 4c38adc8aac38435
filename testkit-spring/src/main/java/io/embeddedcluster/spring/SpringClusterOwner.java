package io.embeddedcluster.spring;

import io.embeddedcluster.internal.handle.KafkaHandle;
import io.embeddedcluster.junit5.internal.KafkaClusterOwner;

/** Finds the Kafka cluster of a Spring test. This class is public only because the extension loads it as a service. */
public final class SpringClusterOwner extends SpringOwner<KafkaHandle> implements KafkaClusterOwner {

    /** Called by the extension. */
    public SpringClusterOwner() {
        super("EmbeddedCluster");
    }

    @Override
    SpringSystem<KafkaHandle> system() {
        return KafkaSpringSystem.KAFKA;
    }
}
