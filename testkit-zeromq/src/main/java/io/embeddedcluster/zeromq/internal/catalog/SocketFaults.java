package io.embeddedcluster.zeromq.internal.catalog;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.fault.ActiveFaults;
import io.embeddedcluster.internal.fault.FaultInjector;
import io.embeddedcluster.zeromq.internal.engine.ZeroMqEngine;
import java.util.List;
import java.util.function.Supplier;

/** Injects faults into a link, and adds the faults of ZeroMQ to schedules and explorations. Threading: any thread but an event loop. */
public final class SocketFaults extends FaultInjector {

    private final SystemAdapter adapter;

    /** Makes the faults of a running link. */
    public SocketFaults(ZeroMqEngine engine, ActiveFaults active, Supplier<List<ClusterNode>> nodes) {
        super(engine, active, nodes);
        adapter = new ZeroMqAdapter(engine, nodes, new SocketFaultTypes(engine, this, nodes), new ZeroMqTraffic());
    }

    @Override
    protected SystemAdapter adapter() {
        return adapter;
    }
}
