package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.SystemTraffic;
import io.embeddedcluster.internal.edge.Verdict;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Lets other clients overtake one request, which then arrives or fails.
 *
 * <p>Threading: any thread.
 */
public final class LateRequest implements Moments.Listener {
    /** The name of the fault. */
    public static final String NAME = "late-request";

    /** The name of the fault whose request fails in the end. */
    private static final String LOST = "lose-request-late";

    /** The usual clients give a call two seconds or more. */
    private static final Duration OVERTAKING = Duration.ofMillis(1_500);

    private final String peer;
    private volatile boolean isOvertaken;

    private LateRequest(String peer) {
        this.peer = peer;
    }

    // Reference faults-by-name#faults-of-requests-and-servers: at a write | `late-request` | the request is 1.5 s late,
    // so the requests of other clients overtake it
    // Reference faults-by-name#faults-of-requests-and-servers: at a write | `lose-request-late` | the request hangs for
    // 1.5 s, and is then lost with its connection. An exploration tries this fault only if the application has another
    // thread that can work meanwhile
    /** {@return the faults of a plan, which hold a write while other clients work} */
    static Stream<FaultType> all(Moments moments, SystemTraffic traffic) {
        Predicate<String> writes = api -> traffic.role(api).isWrite();
        return Stream.of(
                        FaultType.before(
                                        NAME,
                                        4,
                                        "the request to {node} was late, so that other clients overtook it",
                                        writes)
                                .with(FaultType.Trait.NEEDS_NO_RECONNECT),
                        FaultType.before(
                                        LOST,
                                        5,
                                        "the request to {node} hung while other clients overtook it, and was then lost with its connection",
                                        writes)
                                .decides(new Verdict.LateReset(OVERTAKING))
                                .with(FaultType.Trait.NEEDS_RIVAL))
                .map(faultType -> faultType
                        .with(FaultType.Trait.LEAVES_NO_TRACE, FaultType.Trait.SPARES_INPUT)
                        .does(context -> awaitOthers(context, moments)));
    }

    private static void awaitOthers(FaultContext context, Moments moments) {
        LateRequest others = new LateRequest(context.request().peer());
        Runnable removal = moments.listen(others);
        try {
            // A link also passes on the request of a client that has given up, so the request stays late.
            context.sleep(OVERTAKING);
            context.reportTarget(others.isOvertaken);
        } finally {
            removal.run();
        }
    }

    @Override
    public Optional<Verdict> at(Occurrence occurrence) {
        if (occurrence.isReceipt()
                || (!occurrence.isEffect() && !occurrence.request().peer().equals(peer))) {
            isOvertaken = true;
        }
        return Optional.empty();
    }
}
