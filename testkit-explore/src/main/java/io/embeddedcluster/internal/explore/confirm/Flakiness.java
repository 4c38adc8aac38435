package io.embeddedcluster.internal.explore.confirm;

import io.embeddedcluster.internal.explore.run.BaselineRun;
import io.embeddedcluster.internal.explore.run.Outcome;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A test that fails by chance, without any fault. Skipped time or the state of earlier runs can cause such a failure, so only runs from a fresh
 * start and with the real clock count.
 *
 * @param runs of this kind; some have passed, and some have failed
 * @param failure of the first failed run
 */
public record Flakiness(Controls runs, String failure) {

    /** These runs take place even if they need more than the time of the search. */
    private static final int LEAST_RUNS = 5;

    private static final int MOST_RUNS = 30;

    // Reference exploration#a-test-that-fails-without-a-fault: If a run fails without any fault, the testkit repeats
    // the test in real time, without [jumps of the clock](#the-clock-of-a-worker). If some repeats pass and some fail,
    // the testkit reports the test as `FLAKY`, and fails the build.
    /** {@return the flakiness of a test that has failed without a fault during its search} The search must have no open run. */
    public static Optional<Flakiness> of(SearchParts search) {
        return search.controls().counts().failedCount() == 0
                ? Optional.empty()
                : of(
                        () -> search.runs().execute(search.way().freshRunner(), BaselineRun.control()),
                        search.spec().limit());
    }

    static Optional<Flakiness> of(Supplier<Outcome> freshRun, Duration limit) {
        long endNanos = System.nanoTime() + limit.toNanos();
        Controls runs = new Controls(0, 0);
        String failure = "";
        while (runs.count() < (System.nanoTime() - endNanos < 0 ? MOST_RUNS : LEAST_RUNS)) {
            Outcome outcome = freshRun.get();
            if (!outcome.hasPassed() && outcome.kind() != Outcome.Kind.FAILED) {
                break; // the test method has no result, so the run says nothing about the application
            }
            failure = failure.isEmpty() ? outcome.text() : failure;
            runs = runs.plus(outcome.hasPassed());
            if (runs.passedCount() > 0 && runs.failedCount() > 0) {
                return Optional.of(new Flakiness(runs, failure));
            }
        }
        return Optional.empty();
    }

    /** {@return the line that reports the bug} */
    public String line(String test) {
        return "FLAKY  " + test + " fails without any fault, in " + runs.failedCount() + " of " + runs.count()
                + " runs: " + failure;
    }
}
