package io.embeddedcluster.internal.fault;

import static io.embeddedcluster.internal.catalog.FaultType.Trait.SPARES_INPUT;

import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.internal.catalog.Begun;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.NodeCapability;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The faults of the servers of any system. */
record ServerFaultTypes(Engine engine, FaultInjector faults, Supplier<? extends List<? extends ClusterNode>> nodes) {

    private static final Predicate<String> REQUESTS =
            FaultType.anyOf(FaultType.EFFECT, EdgeRequest.MESSAGE).negate();

    /** Longer than the timeouts and the retries that applications usually set for one call. */
    private static final Duration LONG = Duration.ofSeconds(5);

    private static final Duration SHORT = Duration.ofMillis(500);

    Stream<FaultType> all() {
        FaultType shortOutage =
                outage("short-outage", "half a second", SHORT).with(SPARES_INPUT, FaultType.Trait.ONLY_IN_DOUBT);
        FaultType restart = FaultType.after("restart-server", 5, "{node} was killed and started again", REQUESTS)
                .decides(new Verdict.Drop())
                .with(SPARES_INPUT)
                .does(context -> {
                    context.node().kill();
                    context.node().start();
                });
        return engine.capabilities().containsAll(List.of(NodeCapability.KILL, NodeCapability.RESTART))
                ? Stream.of(longOutage(), shortOutage, restart)
                : Stream.of(longOutage(), shortOutage);
    }

    private FaultType longOutage() {
        FaultType outage = outage("outage", "five seconds", LONG).with(SPARES_INPUT);
        return engine.suits(FaultKind.REFUSE) && engine.capabilities().contains(NodeCapability.LINK_FAULTS)
                ? outage.scheduledAs(ApplicationFault.OUTAGE, "a node", random -> Optional.of(beginOutage()))
                : outage;
    }

    private FaultType outage(String name, String words, Duration length) {
        return FaultType.before(name, 5, "no node was reachable for " + words, REQUESTS)
                .decides(new Verdict.Drop())
                .does(context -> {
                    Fault refusal = faults.outage();
                    try (refusal) {
                        context.sleep(length);
                    }
                });
    }

    private Begun beginOutage() {
        return new Begun(
                nodes.get().stream().map(ClusterNode::name).collect(Collectors.joining(", ")),
                () -> false,
                faults.outage()::close);
    }
}
