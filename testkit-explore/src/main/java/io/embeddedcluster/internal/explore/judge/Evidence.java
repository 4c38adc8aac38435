package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.explore.record.FaultRecord;
import io.embeddedcluster.internal.explore.record.RunRecord;
import java.io.Serializable;
import java.util.List;

/**
 * The conclusions from the record of one run. They are all that the {@link Judge} learns.
 *
 * @param symptom only serves to recognize the same failure in another run; empty if the test has passed
 * @param hasHitTest whether a fault has hit the test's own call, or has destroyed or doubled its input
 * @param wasEarly whether the application had not come to rest when the test failed
 * @param isHonest whether the application has reported a failure to its caller, and its data agrees with this answer
 * @param hasWorkLeft whether writes, effects or messages of the runs without faults are missing
 * @param findings the names of the losses, second deliveries and other findings that only the history of this run has
 * @param differences of the state at rest
 */
public record Evidence(
        Faults faults,
        Ending ending,
        String symptom,
        boolean hasHitTest,
        boolean wasEarly,
        boolean isHonest,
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
        /** A fault has deleted or added data, the test has failed, and nothing shows that the application has stopped or has lost other data. */
        LOST_ONLY_DATA,

        STILL_LASTED,
        WERE_UNDONE;

        static Faults of(RunRecord run) {
            if (run.fired().size() < run.faults().size()) {
                return run.fired().isEmpty() ? NONE_CAME : ONLY_SOME_CAME;
            }
            if (run.faults().stream().anyMatch(FaultRecord::lackedTarget)) {
                return HAD_NO_TARGET;
            }
            return run.faults().stream().anyMatch(FaultRecord::wasCutShort) ? STILL_LASTED : WERE_UNDONE;
        }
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

    /** Draws the conclusions. */
    public static Evidence of(RunRecord run) {
        return FailedTest.of(run)
                .map(FailedTest::evidence)
                .orElseGet(() -> passed(
                        Faults.of(run),
                        !MissingWork.of(run).isEmpty(),
                        new UsualState(run.usual().states()).differences(run.state())));
    }

    /** {@return the evidence of a run whose test and checks have passed} */
    public static Evidence passed(Faults faults, boolean hasWorkLeft, List<Difference> differences) {
        return new Evidence(faults, Ending.PASSED, "", false, false, false, hasWorkLeft, List.of(), differences);
    }

    /** {@return the same run, compared with other expectations} */
    Evidence with(boolean lacksWork, List<Difference> others) {
        return new Evidence(faults, ending, symptom, hasHitTest, wasEarly, isHonest, lacksWork, findings, others);
    }

    /** {@return whether the test and the checks have passed} */
    public boolean hasPassed() {
        return ending == Ending.PASSED;
    }

    /** {@return whether a failed call has left a part of its work} */
    public boolean hasHalfOfCall() {
        return differences.stream().anyMatch(HalfOfCall.class::isInstance);
    }

    /** {@return whether the state has this kind of difference} */
    public boolean has(Difference.Harm harm) {
        return differences.stream().anyMatch(difference -> difference.harm() == harm);
    }
}
