package io.embeddedcluster.internal.explore.plan.agenda;

import java.util.Optional;

/**
 * The place of one exploration among the explorations of its JVM.
 *
 * @param waitingCount the tests that share the time that is left, with this test
 */
public record Suite(Budget budget, OtherTests others, int waitingCount) {

    /**
     * Returns a suite that has explored nothing.
     *
     * @throws IllegalArgumentException if the minutes are no number above 0
     */
    public static Suite of(Optional<String> minutes) {
        return new Suite(new Budget(minutes, System::nanoTime), new OtherTests(), 1);
    }

    /** {@return the place of a test that reports each of its finds itself} */
    public Suite withoutOthers() {
        return new Suite(budget, new OtherTests(), waitingCount);
    }

    /** {@return whether a moment needs its first fault soon, because the time of the build is limited and no earlier test has given it one} */
    public boolean lacksFaultAt(String moment) {
        return budget.hasLimit() && !others.haveJudgedAt(moment);
    }

    /** {@return the place of the first of so many tests} */
    public Suite firstOf(int testCount) {
        return new Suite(budget, others, testCount);
    }
}
