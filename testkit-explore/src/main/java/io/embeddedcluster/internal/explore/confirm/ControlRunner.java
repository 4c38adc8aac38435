package io.embeddedcluster.internal.explore.confirm;

import io.embeddedcluster.internal.explore.judge.Evidence;
import io.embeddedcluster.internal.explore.run.BaselineRun;
import io.embeddedcluster.internal.explore.run.Dispatcher;
import io.embeddedcluster.internal.explore.run.Outcome;
import io.embeddedcluster.internal.explore.run.RunReport;
import io.embeddedcluster.internal.explore.run.way.Way;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Executes and counts the runs without faults that show how often the test fails by itself. */
public final class ControlRunner {
    /** Runs without faults are often much cheaper than failing runs. So a turn has as many of them as the time of a failing run allows. */
    private static final int LEAST_PER_TURN = 2;

    private static final int MOST_PER_TURN = 5;

    private final Dispatcher runs;

    /** The calibration has had two such runs. */
    private Controls counts = new Controls(2, 0);

    private int passedInARowCount;

    /** The cases that have passed in a row, directly before the last failed case. */
    private int passedCaseCount;

    private String firstFailure = "";
    private int perTurn = LEAST_PER_TURN;

    ControlRunner(Dispatcher runs) {
        this.runs = runs;
    }

    /** A passed case also shows that the test does not fail by itself. But it says nothing about how often a flaky test does. */
    Controls counts() {
        return counts.failedCount() == 0 ? new Controls(counts.passedCount() + passedCaseCount, 0) : counts;
    }

    /** Counts the first run of a case. A failed run ends a row of passed cases, because the test can have failed by itself. */
    public void countFirstRun(Outcome first) {
        if (first.hasPassed()) {
            // The repeats have new contexts, and a test can fail by chance only there.
            passedInARowCount +=
                    first.runReport().filter(RunReport::isInKeptContext).isPresent() ? 0 : 1;
            return;
        }
        passedCaseCount = passedInARowCount;
        passedInARowCount = 0;
        first.runReport()
                .filter(report -> report.evidence().faults() == Evidence.Faults.NONE_CAME)
                .ifPresent(_ -> count(first));
    }

    /** {@return how many runs the last turn has had room for} */
    int perTurn() {
        return perTurn;
    }

    /** Executes the runs of one turn, beside a repeat that has begun at a time of {@link System#nanoTime}. */
    void executeBeside(CompletableFuture<Outcome> repeat, long turnNanos, Way way) {
        if (way.width() == 1) {
            runs.await(repeat);
        }
        long endNanos = 2 * System.nanoTime() - turnNanos;
        for (perTurn = 0; perTurn < MOST_PER_TURN; perTurn++) {
            if (perTurn >= LEAST_PER_TURN && repeat.isDone() && System.nanoTime() - endNanos > 0) {
                return;
            }
            countWhenEnded(begin(way));
        }
    }

    /** Begins a run as soon as the way has room for it. */
    CompletableFuture<Outcome> begin(Way way) {
        runs.awaitRoom(way.width());
        return runs.begin(way.runner(), BaselineRun.control());
    }

    void countWhenEnded(CompletableFuture<Outcome> control) {
        Optional.of(runs.await(control)).filter(Outcome::hasBegun).ifPresent(this::count);
    }

    private void count(Outcome outcome) {
        if (!outcome.hasPassed() && counts.failedCount() == 0) {
            firstFailure = outcome.inBrackets();
        }
        counts = counts.plus(outcome.hasPassed());
    }

    /** {@return a sentence if the test has failed without a fault} */
    public Optional<String> remark() {
        return Optional.of("The test has failed in " + counts.failedCount() + " of " + counts.count()
                        + " runs without faults" + firstFailure + ".")
                .filter(any -> counts.failedCount() > 0);
    }
}
