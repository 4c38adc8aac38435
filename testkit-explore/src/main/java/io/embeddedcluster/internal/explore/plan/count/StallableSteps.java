package io.embeddedcluster.internal.explore.plan.count;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.StepName;
import io.embeddedcluster.internal.moment.CallingThreads;
import io.embeddedcluster.internal.moment.Occurrence;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Knows the writes at which a stalled thread is worth its long time. Threading: under the lock of its {@link MomentCounter}. */
final class StallableSteps {

    private static final int MOST_STEPS = 2_000;

    /** A stall before the last statement of a transaction shows as much. Before its commit, the thread would hold locks that stop all other threads. */
    private static final String COMMIT = "COMMIT";

    private final Optional<CallingThreads> threads;
    private final Set<StepName> steps = new HashSet<>();

    StallableSteps(Optional<CallingThreads> threads) {
        this.threads = threads;
    }

    /** Looks for the thread of an occurrence. Later, its connection can be closed. */
    void add(Occurrence occurrence) {
        if (occurrence.side() == FaultType.Side.BEFORE
                && occurrence.role().isWrite()
                && !occurrence.request().api().equals(COMMIT)
                && steps.size() < MOST_STEPS
                && (occurrence.isEffect() || !steps.containsAll(occurrence.stepNames()))) {
            occurrence.eachSubject().filter(this::hasThread).forEach(one -> steps.addAll(one.stepNames()));
        }
    }

    private boolean hasThread(Occurrence write) {
        return threads.filter(known -> known.placeOf(write) != CallingThreads.Place.NOWHERE)
                .isPresent();
    }

    /** {@return false for a stall without a thread, and for a fault without a second thread that could overtake the first thread} */
    boolean allow(MomentCounts.Option fault, Occurrence first, String moment) {
        boolean hasRival = threads.filter(CallingThreads::areSeveral).isPresent();
        return fault.traits().contains(FaultType.Trait.STALLS_THREAD)
                ? hasRival
                        && first.eachSubject()
                                .anyMatch(one -> one.isOf(moment) && !Collections.disjoint(steps, one.stepNames()))
                : hasRival || !fault.traits().contains(FaultType.Trait.NEEDS_RIVAL);
    }
}
