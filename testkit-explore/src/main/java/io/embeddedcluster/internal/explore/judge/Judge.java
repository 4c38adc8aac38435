package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.explore.confirm.Confirmation;
import io.embeddedcluster.internal.explore.judge.Difference.Harm;
import io.embeddedcluster.internal.explore.judge.Evidence.Ending;
import io.embeddedcluster.internal.explore.judge.Evidence.Faults;

/**
 * The rules of {@code docs/reference/exploration.md}. A find needs positive evidence, and then a {@link Confirmation}.
 * If no rule gives this evidence, the case is not judged. Add no rule for one example.
 */
public final class Judge {

    private Judge() {}

    /**
     * Returns what one run shows.
     *
     * @param bearsLostRequest whether the fault loses an answer, and the test passes if the request is lost instead
     */
    public static Judgment of(Evidence run, boolean bearsLostRequest) {
        if (run.hasPassed() || run.faults() == Faults.HAD_NO_TARGET || run.faults() == Faults.LOST_ONLY_DATA) {
            return byFaults(run.faults());
        }
        if (run.faults() == Faults.NONE_CAME) {
            return Judgment.FLAKY;
        }
        if (run.hasHitTest()) {
            return Judgment.REACHED_THE_TEST;
        }
        if (run.ending() == Ending.CHECK_FAILED || run.ending() == Ending.CRASHED || run.has(Harm.HALF_DONE)) {
            return Judgment.VIOLATION;
        }
        if (run.wasEarly()) {
            return unlessHonest(run, run.ending() == Ending.GOT_ERROR ? Judgment.NO_WITNESS : Judgment.JUDGED_EARLY);
        }
        if (run.has(Harm.SILENT_LOSS) || run.has(Harm.DENIED_SUCCESS)) {
            return Judgment.VIOLATION;
        }
        if (run.has(Harm.FALLBACK)) {
            return Judgment.FELL_BACK;
        }
        if (run.has(Harm.MOVED) && !run.has(Harm.STUCK) && (run.hasWorkLeft() || !run.has(Harm.DOUBLED))) {
            return unlessHonest(run, Judgment.DIVERTED);
        }
        if (run.ending() == Ending.WAIT_RAN_OUT) {
            return unlessHonest(run, hasSurplus(run) ? Judgment.VIOLATION : Judgment.DEADLINE);
        }
        if (run.ending() == Ending.FAILED_AT_REST) {
            return unlessHonest(
                    run, run.hasWorkLeft() && !run.has(Harm.DOUBLED) ? Judgment.DEADLINE : Judgment.VIOLATION);
        }
        return bearsLostRequest || (run.ending() == Ending.FAILED && hasSurplus(run))
                ? Judgment.VIOLATION
                : unlessHonest(run, Judgment.NO_WITNESS);
    }

    private static Judgment unlessHonest(Evidence run, Judgment otherwise) {
        return run.isHonest() ? Judgment.REPORTED_FAILURE : otherwise;
    }

    /** An honest error leaves work undone. So it cannot explain a run that has all the work, and something more. */
    private static boolean hasSurplus(Evidence run) {
        return !run.hasWorkLeft() && (run.has(Harm.DOUBLED) || !run.findings().isEmpty());
    }

    private static Judgment byFaults(Faults faults) {
        return switch (faults) {
            case NONE_CAME, ONLY_SOME_CAME -> Judgment.NOT_REACHED;
            case HAD_NO_TARGET -> Judgment.NO_TARGET;
            case LOST_ONLY_DATA -> Judgment.EXPECTED_LOSS;
            case STILL_LASTED -> Judgment.CUT_SHORT;
            case WERE_UNDONE -> Judgment.PASSED;
        };
    }
}
