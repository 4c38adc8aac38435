package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.catalog.WorkKind;
import io.embeddedcluster.internal.explore.record.RunRecord;
import io.embeddedcluster.internal.explore.record.Usual;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;

/** Finds the writes, deliveries and effects that the runs without faults have, and that another run lacks. */
public final class MissingWork {
    private MissingWork() {}

    static List<WorkKind> of(RunRecord run) {
        return of(run.usual(), run.counts(), LongUnaryOperator.identity());
    }

    /**
     * Returns the kinds of work of which a run has done less, in the order of a run without faults.
     *
     * @param counts as in {@link Work}
     * @param share for a usual number, how much of it is due
     */
    public static List<WorkKind> of(Usual usual, Map<WorkKind, Integer> counts, LongUnaryOperator share) {
        return usual.dueKinds().stream()
                .filter(kind -> !usual.isBackground(kind)
                        && counts.getOrDefault(kind, 0) < share.applyAsLong(dueCount(usual, kind)))
                .toList();
    }

    /** A number counts only if both runs agree on it. */
    private static long dueCount(Usual usual, WorkKind kind) {
        IntSummaryStatistics due = usual.works().stream()
                .mapToInt(work -> work.due().getOrDefault(kind, 0))
                .summaryStatistics();
        return due.getMin() == due.getMax() ? due.getMin() : Math.min(1, due.getMin());
    }
}
