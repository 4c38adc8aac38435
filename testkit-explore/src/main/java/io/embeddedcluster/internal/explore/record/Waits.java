package io.embeddedcluster.internal.explore.record;

import java.io.Serializable;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The waits of a failed test, and the work of its application meanwhile.
 *
 * @param left the last wait of each line of the test method; null if the run cannot see waits
 * @param longestHold for which the thread of the test has stood still
 * @param quiet for which the application had been at rest when the test failed
 * @param lastProgressNanos after the run has watched the application once more; null if the run has saved this time
 */
public record Waits(
        @Nullable List<Left> left,
        Duration longestHold,
        Duration quiet,
        @Nullable Long lastProgressNanos) implements Serializable {

    /** How the test has left a wait after a fault. */
    public enum End {
        /** The wait says nothing about the application. */
        OTHER,
        /** The testkit could not prolong the wait, so only the times say whether it has lasted until rest. */
        UNHELD,
        /** The test has polled its own client at rest, in its final wait. */
        POLLED_AT_REST,
        /** The test has slept until rest, in its final wait. */
        SLEPT_UNTIL_REST,
        /** The wait has run out, although the rest was final. */
        RAN_OUT
    }

    /**
     * One wait that the test has left.
     *
     * @param faultCount how many faults had come by then
     */
    public record Left(int line, End end, int faultCount) implements Serializable {}

    /** {@return how the last wait in or above a line has ended, after so many faults} Later lines can wait while they clean up. */
    public End endBefore(int line, int faultCount) {
        return left == null
                ? End.UNHELD
                : left.stream()
                        .filter(wait -> wait.line() <= line)
                        .max(Comparator.comparingInt(Left::line))
                        .filter(wait -> wait.end() == End.UNHELD || wait.faultCount() == faultCount)
                        .map(Left::end)
                        .orElse(End.OTHER);
    }
}
