package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.edge.Verdict;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Lets other clients overtake one request, and does nothing else. A delay can also cause a true bug, through a timer. So the fault has no target if
 * the client leaves, if a key expires, or if a client gets a message meanwhile.
 *
 * <p>Threading: any thread.
 */
final class LateRequest implements Moments.Listener {
    static final String NAME = "late-request";

    /** The usual clients give a call two seconds or more. */
    private static final Duration OVERTAKING = Duration.ofMillis(1_500);

    private final String peer;
    private volatile boolean isOvertaken;
    private volatile boolean hasReceipt;

    private LateRequest(String peer) {
        this.peer = peer;
    }

    static FaultType faultType(String name, Moments moments, Duration delay) {
        return FaultType.before(name, 0, "the request to {node} was late", api -> true)
                .with(FaultType.Trait.LEAVES_NO_TRACE)
                .does(context -> hold(context, moments, delay));
    }

    /** {@return the fault of a plan, which holds a write while other clients work} */
    static FaultType overtaken(Moments moments, SystemAdapter adapter) {
        Set<RequestRole> writes = Set.of(RequestRole.WRITES, RequestRole.SENDS);
        return FaultType.before(
                        NAME,
                        4,
                        "the request to {node} was late, so that other clients overtook it",
                        api -> writes.contains(adapter.role(api)))
                .with(FaultType.Trait.LEAVES_NO_TRACE, FaultType.Trait.NEEDS_NO_RECONNECT, FaultType.Trait.SPARES_INPUT)
                .does(context -> {
                    LateRequest others = new LateRequest(context.request().peer());
                    Runnable removal = moments.listen(others);
                    try {
                        context.sleepWhileConnected(OVERTAKING);
                        context.reportTarget(others.isOvertaken || others.hasReceipt);
                    } finally {
                        removal.run();
                    }
                });
    }

    private static void hold(FaultContext context, Moments moments, Duration delay) {
        LateRequest others = new LateRequest(context.request().peer());
        Runnable removal = moments.listen(others);
        try {
            long expiredBefore = expiredCount(moments);
            context.sleepWhileConnected(delay);
            context.reportTarget(others.isOvertaken
                    && !others.hasReceipt
                    && !context.isDisconnected()
                    && expiredCount(moments) == expiredBefore);
        } finally {
            removal.run();
        }
    }

    private static long expiredCount(Moments moments) {
        return moments.members().stream()
                .mapToLong(member -> member.adapter().expiredCount())
                .sum();
    }

    @Override
    public Optional<Verdict> at(Occurrence occurrence) {
        if (occurrence.isReceipt()) {
            hasReceipt = true;
        } else if (!occurrence.isEffect() && !occurrence.request().peer().equals(peer)) {
            isOvertaken = true;
        }
        return Optional.empty();
    }
}
