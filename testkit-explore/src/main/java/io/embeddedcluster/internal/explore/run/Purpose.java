package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.internal.explore.run.hold.HeldTest;
import io.embeddedcluster.internal.explore.run.hold.Hold;
import io.embeddedcluster.internal.rest.Rest;
import java.time.Duration;
import java.util.function.Supplier;

/** Why a run with faults takes place. The purpose decides how much time the run spends on its observations. */
public enum Purpose {
    /** The first run of a case. */
    SEARCH(""),
    /** A run with which the judge compares another case. */
    COMPARE(", to compare"),
    /** A run in which the testkit repeats each failed call of the test at rest, as a caller in production would. */
    REPEAT_CALLS(", with a repeat of the failed call"),
    /** A repeat of a failure that has not come again yet. An application can be slow, so a find must come again after the long rests. */
    OUTWAIT(", to confirm"),
    /** The same for a test that looks only once, so the long rest must come before it looks. */
    OUTWAIT_BEFORE_LOOK(", to confirm"),
    /** A further repeat. It only excludes chance, and saves the long rests. */
    EXCLUDE_CHANCE(", to confirm"),
    /** The run that reports a find. */
    REPORT(", again");

    private final String endOfName;

    Purpose(String endOfName) {
        this.endOfName = endOfName;
    }

    String endOfName() {
        return endOfName;
    }

    HeldTest hold(Rest rest, Hold hold, Duration usual) {
        return switch (this) {
            case SEARCH, COMPARE, REPEAT_CALLS, OUTWAIT -> HeldTest.afterFaults(rest, hold, usual, Rest.FINAL);
            case OUTWAIT_BEFORE_LOOK -> HeldTest.afterFaults(rest, hold, Rest.LONG, Rest.FINAL);
            case EXCLUDE_CHANCE, REPORT -> HeldTest.afterFaults(rest, hold, usual, usual.multipliedBy(2));
        };
    }

    /** No find may depend on late timers. */
    CoarseClock clock(Supplier<Duration> idleTime, Supplier<Duration> restTime) {
        return switch (this) {
            case SEARCH -> CoarseClock.ofSearch(idleTime, restTime);
            case REPORT -> new CoarseClock(() -> Duration.ZERO, restTime);
            case COMPARE, REPEAT_CALLS, OUTWAIT, OUTWAIT_BEFORE_LOOK, EXCLUDE_CHANCE ->
                new CoarseClock(idleTime, restTime);
        };
    }

    /** {@return whether the run watches the application after a failure} */
    boolean watchesAfterFailure(Duration longestHold) {
        return (this != EXCLUDE_CHANCE && this != REPORT) || longestHold.isZero();
    }

    /** {@return whether this watch lasts until the rest is final} It is expensive, so a find needs it only once. */
    boolean watchesUntilFinalRest() {
        return this == OUTWAIT || this == OUTWAIT_BEFORE_LOOK;
    }

    boolean picturesFailure() {
        return this == SEARCH || this == REPORT;
    }
}
