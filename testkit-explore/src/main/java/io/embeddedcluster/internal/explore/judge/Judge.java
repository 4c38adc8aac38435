package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.explore.confirm.Confirmation;
import io.embeddedcluster.internal.explore.judge.Difference.Harm;
import io.embeddedcluster.internal.explore.judge.Evidence.Ending;
import io.embeddedcluster.internal.explore.judge.Evidence.Faults;

/**
 * The rules that decide whether a run shows a bug. A find needs positive evidence, and then a {@link Confirmation}.
 * If no rule gives this evidence, the case is not judged. Add no rule for one example.
 */
public final class Judge {

    private Judge() {}

    // Reference exploration#the-eight-rules: 1 | The test fails, but the fault has also hit a call of the test itself.
    // For example, an outage broke the test's own send, so the application never got its input | not judged
    // Reference exploration#the-eight-rules: 2 | One of the testkit's [checks](../checks.md) fails. Or a process of the
    // application crashes, although the testkit has not killed it | bug
    // Reference exploration#the-eight-rules: 3 | [The answer of a call](#the-answer-of-a-call) to your application
    // contradicts the stored data. For example, `cart.add("coat")` returns as usual, but the cart lacks the coat. Or a
    // message ends as a dead letter, although the application has stored a part of its result | bug
    // Reference exploration#the-eight-rules: 4 | The test fails because the application has done some work twice | bug
    // Reference exploration#the-eight-rules: 5 | The test fails only because the application has handled the fault
    // correctly: it has reported the error to its caller, or has used a [fallback value](#a-fallback) after a failed
    // read | passed
    // Reference exploration#the-eight-rules: 6 | The test has waited, and the result is still missing or wrong: a wait
    // times out, or an assertion fails right after a `sleep` or a `poll` | bug
    // Reference exploration#the-eight-rules: 7 | The test fails, and none of the rules above fits | not judged
    // Reference exploration#the-eight-rules: 8 | The test passes | passed. If the data differs from the runs without
    // faults, the summary prints a note about the difference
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
        // Reference exploration#the-eight-rules: A test may fail just because it has checked its result too early. So
        // if the application is still working after the test has failed, the run is not judged. Three failures still
        // count as bugs then: a failed check of the testkit, a crash of the application, and [a failed call that leaves
        // half of its work behind](#the-answer-of-a-call).
        if (run.wasEarly()) {
            return unlessHonest(run, run.ending() == Ending.GOT_ERROR ? Judgment.NO_WITNESS : Judgment.JUDGED_EARLY);
        }
        if (run.has(Harm.SILENT_LOSS) || run.has(Harm.DENIED_SUCCESS)) {
            return Judgment.VIOLATION;
        }
        if (run.has(Harm.FALLBACK)) {
            return Judgment.FELL_BACK;
        }
        // Reference exploration#the-eight-rules: An application may put a message aside to handle it later, for example
        // in a retry topic. The test then misses the result, although the message is not lost. So such a run is not
        // judged, unless the testkit sees that the delay has done harm.
        // Reference exploration#the-eight-rules: If an application puts a message aside for a later retry, this delay
        // can do two kinds of harm that the testkit recognizes. First, the message can expire in a RabbitMQ queue.
        // Second, it can come back late, and overwrite the result of a newer message. For example, the status "opened"
        // replaces the later status "closed". The second harm counts only if the newer message was never put aside, and
        // if no work is missing.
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
        // Reference exploration#the-eight-rules: To report work that was done twice, the testkit needs one of two
        // proofs. The first proof is a doubled row or a second delivery, while no other work is missing or has failed.
        // The second proof compares two runs: the test fails if the answer to a write is lost, but passes if the write
        // itself is lost. The client retries in both runs, but only after the lost answer does the server write twice.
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
