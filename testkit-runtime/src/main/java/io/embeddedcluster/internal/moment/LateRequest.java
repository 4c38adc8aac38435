package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.SystemTraffic;
import io.embeddedcluster.internal.edge.Verdict;
import java.time.Duration;
import java.util.Optional;

/**
 * Lets other clients overtake one request, and does nothing else.
 *
 * <p>Threading: any thread.
 */
public final class LateRequest implements Moments.Listener {
    /** The name of the fault. */
    public static final String NAME = "late-request";

    /** The usual clients give a call two seconds or more. */
    private static final Duration OVERTAKING = Duration.ofMillis(1_500);

    private final String peer;
    private volatile boolean isOvertaken;

    private LateRequest(String peer) {
        this.peer = peer;
    }

    /** {@return the fault of a plan, which holds a write while other clients work} */
    static FaultType overtaken(Moments moments, SystemTraffic traffic) {
        return FaultType.before(
                        NAME,
                        4,
                        "the request to {node} was late, so that other clients overtook it",
                        api -> traffic.role(api).isWrite())
                .with(FaultType.Trait.LEAVES_NO_TRACE, FaultType.Trait.NEEDS_NO_RECONNECT, FaultType.Trait.SPARES_INPUT)
                .does(context -> {
                    LateRequest others = new LateRequest(context.request().peer());
                    Runnable removal = moments.listen(others);
                    try {
                        // A link also passes on the request of a client that has given up, so the request stays late.
                        context.sleep(OVERTAKING);
                        context.reportTarget(others.isOvertaken);
                    } finally {
                        removal.run();
                    }
                });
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
