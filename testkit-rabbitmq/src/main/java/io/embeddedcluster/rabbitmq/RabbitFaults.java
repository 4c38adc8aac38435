package io.embeddedcluster.rabbitmq;

import io.embeddedcluster.fault.ClusterFaults;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.fault.FaultInjector;
import io.embeddedcluster.internal.fault.ForwardingClusterFaults;
import io.embeddedcluster.rabbitmq.internal.engine.RabbitEngine;

/** Injects faults into a RabbitMQ cluster. Threading: any thread but an event loop. */
public final class RabbitFaults extends ForwardingClusterFaults implements ClusterFaults {

    private final RabbitEngine engine;
    private final EngineHandle handle;

    RabbitFaults(RabbitEngine engine, EngineHandle handle) {
        super(handle.faults());
        this.engine = engine;
        this.handle = handle;
    }

    /**
     * Selects a node, to inject faults into its work.
     *
     * @throws IllegalArgumentException if the node is not a node of this cluster
     */
    public RabbitNodeFaults on(ClusterNode node) {
        FaultInjector.requireAmong(handle.nodes(), node);
        return new RabbitNodeFaults(engine, handle, node);
    }

    /** Plants a bug in all nodes. The fault fires each time the bug changes the work of a node. */
    public Fault plant(RabbitBug bug) {
        engine.requireOpen();
        return handle.activeFaults().add("planted bug " + bug, engine.plant(bug.promise()));
    }
}
