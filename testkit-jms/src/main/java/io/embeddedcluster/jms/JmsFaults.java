package io.embeddedcluster.jms;

import io.embeddedcluster.fault.ClusterFaults;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.fault.FaultInjector;
import io.embeddedcluster.internal.fault.ForwardingClusterFaults;

/** Injects faults into Artemis or ActiveMQ Classic. Threading: any thread but an event loop. */
public final class JmsFaults extends ForwardingClusterFaults implements ClusterFaults {

    private final EngineHandle handle;

    JmsFaults(EngineHandle handle) {
        super(handle.faults());
        this.handle = handle;
    }

    /**
     * Selects a node, to inject faults into its work.
     *
     * @throws IllegalArgumentException if the node is not a node of this cluster
     */
    public JmsNodeFaults on(ClusterNode node) {
        FaultInjector.requireAmong(handle.nodes(), node);
        return new JmsNodeFaults(handle.on(node.name()));
    }
}
