package io.embeddedcluster.internal.fault;

import static io.embeddedcluster.internal.catalog.FaultType.Trait.HOLDS_TEST;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.LASTS_LONG;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.NEEDS_NO_REQUEST;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.SPARES_INPUT;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.SUITS_START;

import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.internal.catalog.Begun;
import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.LongFaults;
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

    // Reference faults-by-name#faults-of-requests-and-servers: at any request | `short-outage`, `outage` | no server of
    // the cluster is reachable. `short-outage` lasts 0.5 s, and `outage` lasts 5 s. An exploration tries `short-outage`
    // only if it [cannot skip idle time](exploration.md#slower-modes). A schema registry has [outages of its
    // own](schema-registry.md#faults-by-name)
    // Reference faults-by-name#long-faults: `long-outage` | no server of the cluster is reachable for 150 s
    // Reference faults-by-name#long-faults: `outage-of-answers` | for 150 s, the servers of the cluster handle the
    // requests, but all answers are lost
    Stream<FaultType> all() {
        Stream<FaultType> outages = Stream.of(
                usualOutage(),
                outage("short-outage", "half a second", SHORT).with(FaultType.Trait.ONLY_IN_REAL_TIME),
                outage("long-outage", LongFaults.words(LongFaults.OUTAGE), LongFaults.OUTAGE)
                        .with(LASTS_LONG, HOLDS_TEST),
                FaultType.before(
                                "outage-of-answers",
                                6,
                                FaultType.wholeCluster(nodes.get()) + " served its requests for "
                                        + LongFaults.words(LongFaults.OUTAGE) + ", but all answers were lost",
                                REQUESTS)
                        .with(SPARES_INPUT, LASTS_LONG, HOLDS_TEST)
                        .does(this::loseAnswers));
        return engine.capabilities().containsAll(List.of(NodeCapability.KILL, NodeCapability.RESTART))
                ? Stream.concat(outages, deaths())
                : outages;
    }

    // Reference faults-by-name#faults-of-requests-and-servers: at any request | `restart-server-before`,
    // `restart-server` | the server dies, and starts again. With `restart-server-before`, it dies before it handles the
    // request. With `restart-server`, it handles the request, and dies before it answers
    // Reference faults-by-name#long-faults: `restart-server-late`, `lose-leader-for-long` | a server is down for 90 s.
    // With `restart-server-late`, this is the server that gets the request which triggers the fault, and the cluster
    // must have several nodes. With `lose-leader-for-long`, it is the leader of a RabbitMQ queue
    private Stream<FaultType> deaths() {
        String restarted = "{node} was killed and started again";
        Stream<FaultType> restarts = Stream.of(
                        FaultType.after("restart-server", 5, restarted, REQUESTS),
                        FaultType.before("restart-server-before", 5, restarted, REQUESTS)
                                .with(NEEDS_NO_REQUEST))
                .map(restart -> restart.does(context -> {
                    context.node().kill();
                    context.node().start();
                }));
        FaultType absence = FaultType.before(
                        "restart-server-late",
                        5,
                        "{node} was killed, and stayed down for " + LongFaults.words(LongFaults.ABSENCE),
                        FaultType.anyOf(FaultType.EFFECT).negate())
                .with(LASTS_LONG)
                .does(context -> context.keepDown(context.node(), LongFaults.ABSENCE));
        return Stream.concat(
                        restarts, Stream.of(absence).filter(any -> nodes.get().size() > 1))
                .map(death -> death.decides(new Verdict.Drop()).with(SPARES_INPUT));
    }

    private void loseAnswers(FaultContext context) {
        context.keep(
                nodes.get().stream()
                        .map(node -> faults.clients().from(node).blackHole())
                        .toList(),
                LongFaults.OUTAGE);
    }

    private FaultType usualOutage() {
        FaultType outage = outage("outage", "five seconds", LONG);
        return engine.suits(FaultKind.REFUSE) && engine.capabilities().contains(NodeCapability.LINK_FAULTS)
                ? outage.scheduledAs(ApplicationFault.OUTAGE, "a node", random -> Optional.of(beginOutage()))
                : outage;
    }

    private FaultType outage(String name, String words, Duration length) {
        return FaultType.before(
                        name, 5, FaultType.wholeCluster(nodes.get()) + " was out of reach for " + words, REQUESTS)
                .decides(new Verdict.Drop())
                .with(SPARES_INPUT, SUITS_START, NEEDS_NO_REQUEST)
                .does(context -> context.keep(List.of(faults.outage()), length));
    }

    private Begun beginOutage() {
        return new Begun(
                nodes.get().stream().map(ClusterNode::name).collect(Collectors.joining(", ")),
                () -> false,
                faults.outage()::close);
    }
}
