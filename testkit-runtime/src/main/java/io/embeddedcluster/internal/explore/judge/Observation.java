package io.embeddedcluster.internal.explore.judge;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * All that the {@link Judge} learns of one run with faults.
 *
 * @param failure null if the test and the check of the world have passed
 */
public record Observation(Faults faults, @Nullable Failure failure) implements Serializable {
    /** The state of the faults of a run at the end of the test. */
    public enum Faults {
        NONE_CAME,
        /** One fault of a pair did not come. */
        ONLY_SOME_CAME,
        HAD_NO_TARGET,
        STILL_LASTED,
        WERE_UNDONE
    }
}
