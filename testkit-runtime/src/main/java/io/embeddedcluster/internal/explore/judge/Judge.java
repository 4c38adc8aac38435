package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.explore.judge.RunRecord.Ending;
import io.embeddedcluster.internal.explore.judge.RunRecord.Faults;
import io.embeddedcluster.internal.explore.state.Difference.Harm;

/**
 * The rules of {@code docs/explore-results.md}. A find needs positive evidence, and then a {@link Confirmation}.
 * If no rule gives this evidence, the case is not judged. Add no rule for one example.
 */
public final class Judge {

    private Judge() {}

    /**
     * Returns what one run shows.
     *
     * @param bearsLostRequest whether the fault loses an answer, and the test passes if the request is lost instead
     */
    public static Result of(RunRecord run, boolean bearsLostRequest) {
        if (run.hasPassed() || run.faults() == Faults.HAD_NO_TARGET) {
            return withoutFailure(run.faults());
        }
        if (run.faults() == Faults.NONE_CAME) {
            return Result.FLAKY;
        }
        if (run.hasHitTest()) {
            return Result.REACHED_THE_TEST;
        }
        if (run.ending() == Ending.CHECK_FAILED || run.ending() == Ending.CRASHED) {
            return Result.VIOLATION;
        }
        if (run.wasEarly()) {
            return run.ending() == Ending.GOT_ERROR ? Result.NO_WITNESS : Result.JUDGED_EARLY;
        }
        if (run.has(Harm.MOVED) && !run.has(Harm.STUCK) && (run.hasWorkLeft() || !run.has(Harm.DOUBLED))) {
            return Result.DIVERTED;
        }
        if (run.ending() == Ending.WAIT_RAN_OUT) {
            return hasSurplus(run) ? Result.VIOLATION : Result.DEADLINE;
        }
        if (run.ending() == Ending.FAILED_AT_REST) {
            return run.hasWorkLeft() && !run.has(Harm.DOUBLED) ? Result.DEADLINE : Result.VIOLATION;
        }
        return bearsLostRequest || (run.ending() == Ending.FAILED && hasSurplus(run))
                ? Result.VIOLATION
                : Result.NO_WITNESS;
    }

    /** An honest error leaves work undone. So it cannot explain a run that has all the work, and something more. */
    private static boolean hasSurplus(RunRecord run) {
        return !run.hasWorkLeft() && (run.has(Harm.DOUBLED) || !run.findings().isEmpty());
    }

    private static Result withoutFailure(Faults faults) {
        return switch (faults) {
            case NONE_CAME, ONLY_SOME_CAME -> Result.NOT_REACHED;
            case HAD_NO_TARGET -> Result.NO_TARGET;
            case STILL_LASTED -> Result.CUT_SHORT;
            case WERE_UNDONE -> Result.PASSED;
        };
    }
}
