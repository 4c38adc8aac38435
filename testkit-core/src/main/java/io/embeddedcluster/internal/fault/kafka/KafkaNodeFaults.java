package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.fault.MessageFaults;
import io.embeddedcluster.fault.SchemaRegistryRequest;
import io.embeddedcluster.fault.ZooKeeperRequest;
import io.embeddedcluster.fault.kafka.KafkaRequestFaults;
import io.embeddedcluster.fault.kafka.NodeFaults;
import io.embeddedcluster.fault.kafka.SchemaRegistryRequestFaults;
import io.embeddedcluster.fault.kafka.ZooKeeperRequestFaults;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.engine.kafka.Registry;
import io.embeddedcluster.internal.fault.ActiveFaults;
import io.embeddedcluster.internal.fault.NodeInjector;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Injects faults into brokers or quorum nodes. Immutable. Threading: any thread but an event loop. */
final class KafkaNodeFaults extends NodeInjector implements NodeFaults {

    private final KafkaEngine engine;
    private final ActiveFaults active;

    KafkaNodeFaults(KafkaEngine engine, ActiveFaults active, Set<String> nodes) {
        super(engine, active, nodes);
        this.engine = engine;
        this.active = active;
    }

    @Override
    public KafkaRequestFaults request(KafkaRequest request) {
        requireAll(engine.brokers(), "broker");
        return new KafkaRequests(request, requests(request.name(), Set.of(request.name())));
    }

    @Override
    public ZooKeeperRequestFaults request(ZooKeeperRequest request) {
        engine.require(EngineCapability.ZOOKEEPER, "a fault on " + request + " requests of ZooKeeper clients");
        requireAll(engine.quorum(), "quorum node");
        return new ZooKeeperRequests(request, requests(request.name(), ZooKeeperRequests.operations(request)));
    }

    @Override
    public SchemaRegistryRequestFaults request(SchemaRegistryRequest request) {
        requireAll(engine.registry().map(Registry::node).stream().toList(), "schema registry");
        return new RegistryRequests(request, requests(request.name(), Set.of(Registry.api(request))));
    }

    @Override
    public MessageFaults watchEvents() {
        engine.require(EngineCapability.ZOOKEEPER, "a fault on watch events");
        requireAll(engine.quorum(), "quorum node");
        return messages();
    }

    @Override
    public Fault staleMetadata() {
        return staleMetadata(_ -> true);
    }

    /** As {@link #staleMetadata()}, but only for some clients. */
    Fault staleMetadata(Predicate<String> clientIds) {
        String description = "stale metadata at " + nodes();
        active.require(EngineCapability.STALE_METADATA, description);
        requireAll(engine.brokers(), "broker");
        return active.add(description, engine.keepMetadata(nodes(), clientIds));
    }

    private void requireAll(List<? extends NodeControl> kind, String what) {
        for (String name : nodes()) {
            if (kind.stream().noneMatch(node -> node.name().equals(name))) {
                throw new IllegalArgumentException(name + " is not a " + what);
            }
        }
    }
}
