package io.embeddedcluster.zeromq.internal.hazard;

import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.fault.ActiveFaults;
import io.embeddedcluster.internal.fault.ChaosTarget;
import io.embeddedcluster.internal.fault.Disruption;
import io.embeddedcluster.internal.fault.FaultInjector;
import io.embeddedcluster.internal.hazard.Production;
import io.embeddedcluster.zeromq.internal.engine.ZeroMqEngine;
import io.embeddedcluster.zeromq.internal.wire.ConnectionView;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Injects faults into a link, and adds the hazards of ZeroMQ to schedules and explorations. Threading: any thread but an event loop. */
public final class SocketFaults extends FaultInjector {

    private final ZeroMqEngine engine;
    private final ActiveFaults active;
    private final Supplier<List<ClusterNode>> nodes;
    private final Production production;

    /** Makes the faults of a running link. */
    public SocketFaults(ZeroMqEngine engine, ActiveFaults active, Supplier<List<ClusterNode>> nodes) {
        super(engine, active, nodes);
        this.engine = engine;
        this.active = active;
        this.nodes = nodes;
        production = new ZeroMqProduction(engine, nodes, new SocketHazards(this));
    }

    @Override
    protected Production production() {
        return production;
    }

    @Override
    protected ChaosTarget newTarget() {
        return new ChaosTarget(engine, active, this, nodes) {
            @Override
            protected Map<ApplicationFault, Disruption> ownDisruptions() {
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

    private Disruption ofOpenConnections(BiFunction<ClusterNode, RandomGenerator, Fault> injection) {
        return new Disruption(
                "an open connection",
                List.of(),
                random -> nodes.get().stream()
                        .filter(link -> engine.connections().stream().anyMatch(ConnectionView::isOpen))
                        .findFirst()
                        .map(link -> Disruption.Begun.lasting(link.name(), injection.apply(link, random))));
    }
}
