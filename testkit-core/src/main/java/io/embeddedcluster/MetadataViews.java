package io.embeddedcluster;

import io.embeddedcluster.internal.engine.kafka.ClusterMetadata;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import java.util.Optional;
import java.util.OptionalInt;

/** Answers questions about the whole cluster from the metadata of the brokers. Threading: any thread but an event loop. */
final class MetadataViews {

    private final Cluster cluster;
    private final KafkaEngine engine;

    MetadataViews(Cluster cluster, KafkaEngine engine) {
        this.cluster = cluster;
        this.engine = engine;
    }

    String clusterId() {
        return metadata("the cluster id")
                .map(ClusterMetadata::clusterId)
                .orElseThrow(() -> cluster.failure("no broker answers, so the cluster id is unknown"));
    }

    Broker controller() {
        engine.requireOpen(EngineCapability.CONTROLLER, "the controller");
        return cluster.broker(knownController().orElseThrow(() -> cluster.failure("the cluster has no controller")));
    }

    /** {@return whether the controller in the metadata runs and has taken up its role} */
    boolean hasController() {
        engine.require(EngineCapability.CONTROLLER, "the controller");
        OptionalInt known = knownController();
        return known.isPresent() && engine.topics().isController(known.getAsInt());
    }

    private OptionalInt knownController() {
        return metadata("the controller").orElse(ClusterMetadata.EMPTY).controller();
    }

    /** {@return whether the broker has registered since its last start; the metadata may still show the registration of an earlier run} */
    boolean isRegistered(Broker broker) {
        return metadata("registration of " + broker)
                        .filter(known -> known.registered().contains(broker.id()))
                        .isPresent()
                && engine.topics().isRegistered(broker.id());
    }

    private Optional<ClusterMetadata> metadata(String what) {
        engine.require(EngineCapability.METADATA, what);
        return engine.topics().metadata();
    }
}
