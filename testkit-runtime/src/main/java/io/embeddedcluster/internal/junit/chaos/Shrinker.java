package io.embeddedcluster.internal.junit.chaos;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Leaves out faults of a failed schedule, and halves its times, as long as the test still fails. It knows neither JUnit nor clusters.
 *
 * <p>The same faults do not always cause the same failure. So a candidate must fail twice before it replaces a larger one. The more often
 * a failing candidate has passed, the more runs the next candidates get. Ten more runs count how often the result fails. If they do not
 * confirm it, the search returns to the candidate before it.
 *
 * <p>Threading: one thread.
 */
final class Shrinker {

    static final int COUNTED_RUNS = 10;

    private static final int NEEDED_FAILURES = 2;
    private static final long MIN_EVERY_MILLIS = 10;

    /** Runs the test. */
    interface Test {

        /** {@return whether the test fails as it did at first; the result does not count if the run takes more than the limit} */
        boolean failsWith(Candidate candidate, Duration limit);
    }

    enum Conclusion {
        /** The test passed whenever another fault was left out. */
        SMALLEST,
        FAILS_WITHOUT_FAULTS,
        /** Even the whole schedule fails too seldom for a search. */
        TOO_RARE,
        OUT_OF_TIME
    }

    record Result(Conclusion conclusion, Candidate candidate, Tally tally) {}

    private final Test test;
    private final LongSupplier clockNanos;
    private final Candidate whole;
    private final long limitNanos;
    private final long beginNanos;

    /** The candidates that have failed, the smallest first. */
    private final Deque<Candidate> failing = new ArrayDeque<>();

    private final Map<Candidate, Tally> tried = new HashMap<>();
    private final Map<Candidate, Tally> counted = new HashMap<>();

    /** The search gives up a candidate after this number of passes. */
    private int patience = 1;

    private int runCount;
    private boolean isOutOfTime;

    Shrinker(Test test, LongSupplier clockNanos, Candidate whole, Duration limit) {
        this.test = test;
        this.clockNanos = clockNanos;
        this.whole = whole;
        this.limitNanos = limit.toNanos();
        this.beginNanos = clockNanos.getAsLong();
    }

    /** Searches once. */
    Result shrink() {
        if (failsWithoutFaults()) {
            return withoutFaults();
        }
        if (!fails(whole, NEEDED_FAILURES, COUNTED_RUNS - 1)) {
            return new Result(isOutOfTime ? Conclusion.OUT_OF_TIME : Conclusion.TOO_RARE, whole, tally(whole));
        }
        failing.push(whole);
        adaptPatience(tally(whole));
        while (!failsWithoutFaults()) {
            while (leaveOutFaults() || shorten()) {
                // Each step can make another step possible.
            }
            Tally tally = count(failing.element());
            if (tally.passes() > COUNTED_RUNS - NEEDED_FAILURES) {
                if (failing.size() == 1) {
                    return new Result(Conclusion.TOO_RARE, whole, tally);
                }
                failing.pop();
            } else if (!adaptPatience(tally)) {
                return new Result(isOutOfTime ? Conclusion.OUT_OF_TIME : Conclusion.SMALLEST, failing.element(), tally);
            }
        }
        return withoutFaults();
    }

    /** One failure without faults is proof enough. */
    private boolean failsWithoutFaults() {
        return fails(noFaults(), 1, patience);
    }

    /** Counts the earlier runs too, because the failure may not come again. */
    private Result withoutFaults() {
        counted.put(noFaults(), tally(noFaults()));
        return new Result(Conclusion.FAILS_WITHOUT_FAULTS, noFaults(), count(noFaults()));
    }

    private Candidate noFaults() {
        return new Candidate(List.of(), whole.everyMillis());
    }

    /** Returns whether the patience has risen. With the new patience, the search seldom misses a candidate that fails as often. */
    private boolean adaptPatience(Tally tally) {
        int before = patience;
        if (tally.passes() > 0) {
            int needed = 3 + 6 * tally.passes() / Math.max(1, tally.failures());
            patience = Math.max(patience, Math.min(needed, COUNTED_RUNS));
        }
        return patience > before;
    }

    /** Tries to leave out halves, then quarters and so on, and at last single faults. Returns whether it has left out a fault. */
    private boolean leaveOutFaults() {
        Candidate before = failing.element();
        for (int size = before.faults().size(); size > 1; ) {
            size = (size + 1) / 2;
            // Late faults go first, because the test may end before them.
            for (int end = failing.element().faults().size(); end > 0; end -= size) {
                Candidate smaller = failing.element().without(size, end);
                if (!smaller.faults().isEmpty()) {
                    accept(smaller, patience);
                }
            }
        }
        return !failing.element().equals(before);
    }

    /** A shorter time that makes the failure rarer is no help. So this step has no patience. */
    private boolean shorten() {
        Candidate shorter = failing.element().halfAsLong();
        return shorter.everyMillis() >= MIN_EVERY_MILLIS && accept(shorter, 1);
    }

    /** A candidate that was counted already is a result that was not confirmed. */
    private boolean accept(Candidate candidate, int maxPasses) {
        boolean isAccepted = !counted.containsKey(candidate) && fails(candidate, NEEDED_FAILURES, maxPasses);
        if (isAccepted) {
            failing.push(candidate);
        }
        return isAccepted;
    }

    private boolean fails(Candidate candidate, int neededFailures, int maxPasses) {
        while (tally(candidate).failures() < neededFailures && tally(candidate).passes() < maxPasses) {
            if (isOutOfTime || mustKeepTimeForCount()) {
                isOutOfTime = true;
                return false;
            }
            tried.put(candidate, plusOneRun(candidate, tally(candidate)));
        }
        return tally(candidate).failures() >= neededFailures;
    }

    private Tally tally(Candidate candidate) {
        return tried.getOrDefault(candidate, Tally.NONE);
    }

    /** The search has at least half of the time. */
    private boolean mustKeepTimeForCount() {
        long usedNanos = usedNanos();
        long countNanos = runCount == 0 ? 0 : usedNanos / runCount * (COUNTED_RUNS + 1);
        return usedNanos >= limitNanos - Math.min(countNanos, limitNanos / 2);
    }

    /** Counts in new runs, because the search has selected the candidate for its failures in the earlier runs. */
    private Tally count(Candidate candidate) {
        Tally tally = counted.getOrDefault(candidate, Tally.NONE);
        while (tally.runs() < COUNTED_RUNS && usedNanos() < limitNanos) {
            tally = plusOneRun(candidate, tally);
        }
        counted.put(candidate, tally);
        return tally.runs() == 0 ? tally(candidate) : tally;
    }

    private Tally plusOneRun(Candidate candidate, Tally before) {
        boolean hasFailed = test.failsWith(candidate, Duration.ofNanos(limitNanos - usedNanos()));
        runCount++;
        return usedNanos() < limitNanos ? before.plus(hasFailed) : before;
    }

    private long usedNanos() {
        return clockNanos.getAsLong() - beginNanos;
    }
}
