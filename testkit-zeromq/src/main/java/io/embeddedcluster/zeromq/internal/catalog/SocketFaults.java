package io.embeddedcluster.zeromq.internal.catalog;

import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.fault.ActiveFaults;
import io.embeddedcluster.internal.fault.ChaosTarget;
import io.embeddedcluster.internal.fault.FaultInjector;
import io.embeddedcluster.internal.fault.ScheduledFault;
import io.embeddedcluster.zeromq.internal.engine.ZeroMqEngine;
import io.embeddedcluster.zeromq.internal.wire.ConnectionView;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Injects faults into a link, and adds the faults of ZeroMQ to schedules and explorations. Threading: any thread but an event loop. */
public final class SocketFaults extends FaultInjector {

    private final ZeroMqEngine engine;
    private final ActiveFaults active;
    private final Supplier<List<ClusterNode>> nodes;
    private final SystemAdapter adapter;

    /** Makes the faults of a running link. */
    public SocketFaults(ZeroMqEngine engine, ActiveFaults active, Supplier<List<ClusterNode>> nodes) {
        super(engine, active, nodes);
        this.engine = engine;
        this.active = active;
        this.nodes = nodes;
        adapter = new ZeroMqAdapter(engine, nodes, new SocketFaultTypes(this));
    }

    @Override
    protected SystemAdapter adapter() {
        return adapter;
    }

    @Override
    protected ChaosTarget newTarget() {
        return new ChaosTarget(engine, active, this, nodes) {
            @Override
            protected Map<ApplicationFault, ScheduledFault> ownScheduledFaults() {
                return Map.of(
                        ApplicationFault.SILENCE_CONNECTIONS,
                                ofOpenConnections(
                                        (link, random) -> clients().to(link).silence()),
                        ApplicationFault.RESET_ONE_END,
                                ofOpenConnections((link, random) -> (random.nextBoolean()
                                                ? clients().to(link)
                                                : clients().from(link))
                                        .resetSender()));
            }
        };
    }

    private ScheduledFault ofOpenConnections(BiFunction<ClusterNode, RandomGenerator, Fault> injection) {
        return new ScheduledFault(
                "an open connection",
                List.of(),
                random -> nodes.get().stream()
                        .filter(link -> engine.connections().stream().anyMatch(ConnectionView::isOpen))
                        .findFirst()
                        .map(link -> ScheduledFault.Begun.lasting(link.name(), injection.apply(link, random))));
    }
}
