package io.embeddedcluster.rocketmq;

import io.embeddedcluster.fault.ClusterFaults;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.fault.FaultInjector;
import io.embeddedcluster.internal.fault.ForwardingClusterFaults;
import java.util.List;

/** Injects faults into a RocketMQ cluster. Threading: any thread but an event loop. */
public final class RocketMqFaults extends ForwardingClusterFaults implements ClusterFaults {

    private final EngineHandle handle;
    private final List<ClusterNode> nameServers;

    RocketMqFaults(EngineHandle handle, List<ClusterNode> nameServers) {
        super(handle.faults());
        this.handle = handle;
        this.nameServers = nameServers;
    }

    /**
     * Selects a name server or a broker, to inject faults into its work.
     *
     * @throws IllegalArgumentException if the node is not a node of this cluster
     */
    public RocketMqNodeFaults on(ClusterNode node) {
        FaultInjector.requireAmong(handle.nodes(), node);
        return new RocketMqNodeFaults(handle.on(node.name()), nameServers.contains(node));
    }
}
