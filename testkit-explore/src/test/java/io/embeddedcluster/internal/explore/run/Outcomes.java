package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.internal.explore.plan.Baseline;
import io.embeddedcluster.internal.explore.plan.count.MomentCounts;
import io.embeddedcluster.internal.explore.record.OwnCalls;
import io.embeddedcluster.internal.explore.record.Traces;
import io.embeddedcluster.internal.explore.record.Work;
import io.embeddedcluster.internal.explore.run.hold.Hold;
import io.embeddedcluster.internal.explore.run.store.ForeignStore;
import io.embeddedcluster.internal.explore.run.store.SeenStores;
import io.embeddedcluster.internal.report.Picture;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Makes the outcomes of runs that have not taken place. */
public final class Outcomes {
    private Outcomes() {}

    /** {@return the outcome of a run without faults, whose stores the agent has watched} */
    public static Outcome passedWithoutFaults(String againstSkippedTime, ForeignStore... stores) {
        MomentCounts counts = new MomentCounts(
                Map.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                0,
                List.of(),
                List.of(),
                new OwnCalls(Set.of(), true),
                List.of(),
                List.of());
        Work none = new Work(Map.of(), Map.of());
        Baseline baseline = new Baseline(
                counts,
                null,
                Duration.ZERO,
                Duration.ZERO,
                Map.of(),
                none,
                0,
                false,
                none,
                null,
                new Traces(Map.of(), List.of(), 0, null),
                List.of(),
                Hold.NONE,
                "",
                List.of(),
                "",
                againstSkippedTime,
                Set.of(),
                Set.of(),
                1);
        return Outcome.passed(baseline, Picture.NONE).with(new SeenStores(Set.of(stores), true));
    }

    /** {@return the outcome of a run that has failed, and has left no record} */
    public static Outcome failed(String text) {
        return Outcome.withoutResult(text);
    }
}
