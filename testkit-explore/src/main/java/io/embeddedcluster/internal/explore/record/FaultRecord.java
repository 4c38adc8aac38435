package io.embeddedcluster.internal.explore.record;

import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.Hit;
import java.io.Serializable;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One fault of a run, at the end of the run.
 *
 * @param hit null if the fault has not come
 * @param lackedTarget whether the fault has come, and has found nothing to act on
 * @param wasCutShort whether the end of the test has ended the fault early
 * @param wasCheckedEarly whether a check of effects began after the fault, and before the clients were back
 * @param recoveredNanos when the servers had recovered; null if they have not
 */
public record FaultRecord(
        @Nullable Hit hit,
        boolean lackedTarget,
        boolean wasCutShort,
        boolean wasCheckedEarly,
        @Nullable Long recoveredNanos)
        implements Serializable {

    /** {@return the record of a closed fault} */
    public static FaultRecord of(ArmedFault fault) {
        return new FaultRecord(
                fault.hit().orElse(null),
                !fault.hadTarget(),
                fault.wasCutShort(),
                fault.wasCheckedEarly(),
                fault.recoveredNanos().stream().boxed().findFirst().orElse(null));
    }

    /** {@return the hit of a fault that has come} */
    public Hit requireHit() {
        return Objects.requireNonNull(hit);
    }
}
