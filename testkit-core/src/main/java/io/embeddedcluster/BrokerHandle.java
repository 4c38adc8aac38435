package io.embeddedcluster;

import io.embeddedcluster.fault.Zone;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.fault.NodeHandle;
import io.embeddedcluster.internal.fault.TestTurn;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Asks the engine about one broker, and restarts the broker with other settings. */
final class BrokerHandle extends NodeHandle implements Broker {

    private final KafkaEngine engine;
    private final ClusterNodes nodes;

    BrokerHandle(KafkaEngine engine, NodeControl control, ClusterNodes nodes) {
        super(engine, control);
        this.engine = engine;
        this.nodes = nodes;
    }

    @Override
    public Zone zone() {
        String rack = engine.racks().get(name());
        if (rack == null) {
            throw new IllegalStateException(
                    name()
                            + " lies in no zone (expected: a cluster with zones, as with zones = 3, or the config broker.rack)");
        }
        return nodes.zone(rack);
    }

    @Override
    public void restart(Map<String, String> configs) {
        requireRestart();
        if (!configs.isEmpty()) {
            engine.configure(id(), configs);
            engine.record("reconfigure", "node=" + id() + " configs=" + new TreeMap<>(configs));
        }
        stopAndStart();
    }

    @Override
    public void upgrade(String kafkaVersion) {
        engine.require(EngineCapability.UPGRADE, "upgrade of " + name());
        requireRestart();
        engine.upgrade(id(), String.valueOf(kafkaVersion)); // null is refused as any other unknown release
        engine.record("upgrade", "node=" + id() + " release=" + kafkaVersion);
        stopAndStart();
    }

    /** Refuses a restart before it has changed a setting. */
    private void requireRestart() {
        String what = "restart of " + name();
        engine.requireOpen(NodeCapability.RESTART, what);
        engine.require(NodeCapability.SHUTDOWN, what);
        TestTurn.beforeFault(engine, what);
        if (isPaused()) {
            throw new IllegalStateException(name() + " is paused (expected: a broker that runs or is down)");
        }
    }

    private void stopAndStart() {
        if (isRunning()) {
            shutdown();
        }
        nodes.restart(List.of(this));
    }
}
