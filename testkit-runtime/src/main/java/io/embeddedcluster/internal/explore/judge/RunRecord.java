package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.explore.state.Difference;
import java.io.Serializable;
import java.util.List;

/**
 * All that the {@link Judge} learns of one run with faults. It is plain data, so a judge can read it again without the run.
 *
 * @param symptom only serves to recognize the same failure in another run; empty if the test has passed
 * @param hasHitTest whether a fault has hit the test's own call, or has destroyed or doubled its input
 * @param wasEarly whether the application had not come to rest when the test failed
 * @param hasWorkLeft whether writes, effects or messages of the runs without faults are missing
 * @param findings the names of the losses, second deliveries and other findings that only the history of this run has
 * @param differences of the state at rest
 */
public record RunRecord(
        Faults faults,
        Ending ending,
        String symptom,
        boolean hasHitTest,
        boolean wasEarly,
        boolean hasWorkLeft,
        List<String> findings,
        List<Difference> differences)
        implements Serializable {

    /** The state of the faults of a run at the end of the test. */
    public enum Faults {
        NONE_CAME,
        /** One fault of a pair did not come. */
        ONLY_SOME_CAME,
        HAD_NO_TARGET,
        STILL_LASTED,
        WERE_UNDONE
    }

    /** How the test has ended. */
    public enum Ending {
        PASSED,
        /** A check of the testkit has found a broken promise. */
        CHECK_FAILED,
        /** A process of the application has died, or an instance cannot start again. */
        CRASHED,
        /** The test, or a check of effects, has waited in vain. */
        WAIT_RAN_OUT,
        /** The test has slept or polled until rest, and has then only looked. */
        FAILED_AT_REST,
        /** A call has failed for good, or its error has reached the test. */
        GOT_ERROR,
        /** The test has failed in any other way. */
        FAILED
    }

    /** {@return the record of a run whose test and checks have passed} */
    public static RunRecord passed(Faults faults, boolean hasWorkLeft, List<Difference> differences) {
        return new RunRecord(faults, Ending.PASSED, "", false, false, hasWorkLeft, List.of(), differences);
    }

    /** {@return the same run, compared with other expectations} */
    public RunRecord with(boolean lacksWork, List<Difference> others) {
        return new RunRecord(faults, ending, symptom, hasHitTest, wasEarly, lacksWork, findings, others);
    }

    /** {@return whether the test and the checks have passed} */
    public boolean hasPassed() {
        return ending == Ending.PASSED;
    }

    /** {@return whether the state has this kind of difference} */
    public boolean has(Difference.Harm harm) {
        return differences.stream().anyMatch(difference -> difference.harm() == harm);
    }
}
