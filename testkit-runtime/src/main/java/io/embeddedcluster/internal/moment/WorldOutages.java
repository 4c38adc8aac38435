package io.embeddedcluster.internal.moment;

import static io.embeddedcluster.internal.catalog.FaultType.Trait.HOLDS_TEST;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.LASTS_LONG;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.SPARES_INPUT;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.SUITS_START;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.LongFaults;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.fault.ClusterParts;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The faults of servers that depend on more than one member of a world. */
record WorldOutages(Moments moments) {

    private static final Duration SHORT = Duration.ofSeconds(5);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(250);
    private static final int WAITING_LOOKS = 16;
    private static final int MOST_LOOKS = 400;

    // Reference faults-by-name#faults-of-requests-and-servers: when the application [reports work to the
    // testkit](../checks.md#effects), such as a shipment | `restart-server` | the server that most recently delivered a
    // message dies, and starts again
    /** {@return the faults at an effect, and at the start of an application} */
    Stream<FaultType> withoutRequest() {
        return Stream.of(
                atStart("outage", 1, "five seconds", SHORT),
                atStart("long-outage", 4, LongFaults.words(LongFaults.OUTAGE), LongFaults.OUTAGE)
                        .with(LASTS_LONG, HOLDS_TEST),
                FaultType.after(
                                "restart-server",
                                5,
                                "the server that had delivered the last message was killed and started again",
                                FaultType.anyOf(FaultType.EFFECT))
                        .onlyAt(any -> moments.lastReceipt()
                                .filter(WorldOutages::canRestart)
                                .isPresent())
                        .does(context -> context.keepDown(
                                moments.lastReceipt().orElseThrow().server(), Duration.ZERO)));
    }

    private static boolean canRestart(Occurrence receipt) {
        return receipt.member()
                .engine()
                .capabilities()
                .containsAll(List.of(NodeCapability.KILL, NodeCapability.RESTART));
    }

    // Reference faults-by-name#long-faults: `very-long-outage` | one system, such as a database, is unreachable for 330
    // s. The fault comes only if the application consumes messages from another system, such as Kafka. The consumer
    // then waits for the database until its `max.poll.interval.ms` runs out
    /** {@return an outage that also ends the patience of another system with its consumers} */
    Stream<FaultType> ofRequests(ClusterParts member, Predicate<String> requests) {
        return Stream.of(FaultType.before(
                        "very-long-outage",
                        8,
                        FaultType.wholeCluster(member.nodes()) + " was out of reach for "
                                + LongFaults.words(LongFaults.LONGEST),
                        requests)
                .onlyAt(any -> moments.lastReceipt()
                        .filter(receipt -> !receipt.member().equals(member))
                        .isPresent())
                .decides(new Verdict.Drop())
                .with(SPARES_INPUT, LASTS_LONG, HOLDS_TEST)
                .does(context -> context.keep(List.of(member.faults().outage()), LongFaults.LONGEST)));
    }

    // Reference faults-by-name#faults-at-the-start-and-in-idle-time: An exploration tests whether your application can
    // start while its servers are down. Reports name this situation `START`. The exploration must run in its [default
    // mode](exploration.md#slower-modes) for this. Also, the test must either [start the application through the
    // testkit](../faults.md#kill-your-application), or be a Spring test with an annotation of the testkit, such as
    // `@EmbeddedCluster`.
    // Reference faults-by-name#faults-at-the-start-and-in-idle-time: An exploration also disturbs the first requests
    // with which a client prepares its work, such as a login or a subscription. At these requests, it tries outages,
    // `lose-request`, `lose-answer`, `very-late-answer` and Kafka's `stale-metadata`. It also kills your application
    // after such a request (`kill-instance-after`).
    // Reference faults-by-name#faults-at-the-start-and-in-idle-time: If your application fails to start during an
    // outage, this is no bug, because production would restart the process. But it is a bug if the application seems to
    // start, and then does not work.
    // Reference faults-by-name#faults-at-the-start-and-in-idle-time: An ordinary Spring test can inject a fault while
    // the application starts. For an outage, add `@TestPropertySource(properties =
    // "embeddedcluster.fault-at-start=outage at START, call 1")`.
    private FaultType atStart(String name, int rank, String words, Duration length) {
        return FaultType.before(
                        name,
                        rank,
                        "the application could reach no server for at least " + words,
                        FaultType.anyOf(FaultType.START))
                .with(SUITS_START)
                .does(context -> refuseStart(context, length));
    }

    /** A cold context can load classes for many seconds before its first client connects. This time must not use the outage up. */
    private void refuseStart(FaultContext context, Duration length) {
        List<Fault> refusals = refusals(context);
        try {
            context.release();
            for (int count = 0, waitCount = 0; count < MOST_LOOKS && waitCount < WAITING_LOOKS; count++) {
                context.sleep(BETWEEN_LOOKS);
                waitCount += moments.isContextLoading() ? 0 : 1;
            }
            context.sleep(length.minus(BETWEEN_LOOKS.multipliedBy(WAITING_LOOKS)));
        } finally {
            refusals.forEach(Fault::close);
        }
    }

    /** An instance has its own ports, so the clients of the test keep their connections. */
    private List<Fault> refusals(FaultContext context) {
        Stream<ClusterParts> members = moments.members().stream();
        return moments.applications().isEmpty()
                ? members.map(member -> member.faults().outage()).toList()
                : members.flatMap(member -> member.nodes().stream()
                                .filter(node ->
                                        node.name().equals(context.instance().name()))
                                .map(node -> member.faults().clients().refusedBy(node)))
                        .toList();
    }
}
