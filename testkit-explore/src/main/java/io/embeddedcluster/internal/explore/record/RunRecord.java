package io.embeddedcluster.internal.explore.record;

import io.embeddedcluster.internal.catalog.WorkKind;
import io.embeddedcluster.internal.moment.Hit;
import java.io.Serializable;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * All that one run with faults has observed. It is plain data, so the judge can read it again without the run. Each time is a time of
 * {@link System#nanoTime}.
 *
 * @param faults in the order of the case
 * @param counts as in {@link Work}, at the end of the run
 * @param state at the end of the run
 * @param failure null if the test and the checks have passed
 */
public record RunRecord(
        Usual usual,
        List<FaultRecord> faults,
        Map<WorkKind, Integer> counts,
        State state,
        @Nullable FailureRecord failure)
        implements Serializable {

    /** {@return the faults that have come, oldest first} */
    public List<FaultRecord> fired() {
        return faults.stream()
                .filter(fault -> fault.hit() != null)
                .sorted(Comparator.comparingLong(fault -> fault.requireHit().micros()))
                .toList();
    }

    /** {@return the same faults, at the time when they came} */
    public List<Hit> hits() {
        return fired().stream().map(FaultRecord::requireHit).toList();
    }
}
