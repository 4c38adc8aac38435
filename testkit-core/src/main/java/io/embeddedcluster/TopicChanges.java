package io.embeddedcluster;

import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.fault.kafka.KafkaFaults;
import io.embeddedcluster.world.ClusterStateException;

/** Creates and deletes topics of a cluster without a client. */
final class TopicChanges {

    private final Cluster cluster;
    private final KafkaEngine engine;

    TopicChanges(Cluster cluster, KafkaEngine engine) {
        this.cluster = cluster;
        this.engine = engine;
    }

    void create(TopicSpec spec) {
        change("creation of topic " + spec.name(), () -> engine.topics().create(spec.planned()));
    }

    void delete(String name) {
        change("deletion of topic " + name, () -> {
            cluster.topic(name);
            engine.topics().delete(name);
        });
    }

    private void change(String what, Runnable change) {
        KafkaFaults.requireBrokers(engine);
        engine.requireOpen(EngineCapability.CREATE_TOPIC, what);
        try {
            change.run();
        } catch (IllegalStateException e) {
            throw new ClusterStateException(e.getMessage() + "\n" + cluster.describe(), e);
        }
    }
}
