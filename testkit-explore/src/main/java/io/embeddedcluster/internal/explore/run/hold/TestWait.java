package io.embeddedcluster.internal.explore.run.hold;

/**
 * One wait on the thread of a test. A library such as Awaitility makes many waits at one place.
 *
 * @param place the lines of the test sources on the stack
 * @param line of the test method
 * @param isInLibrary whether a library for waits reads the clock, and not the code of the test
 * @param beginNanos as {@link System#nanoTime} has it
 */
public record TestWait(String place, int line, Kind kind, boolean isInLibrary, long beginNanos, boolean hasTimedOut) {

    /** How a test waits. */
    public enum Kind {
        /** The test has slept, and looks now. */
        SLEEP,
        /** The test has waited for a latch, a future or a queue, which can also bring it an error. */
        SIGNAL,
        /** The test is about to wait for a message in its own client, whose clock must stay as it is. */
        POLL,
        /** The test has a monitor that the application may need, so the testkit must not hold it. */
        SHARED
    }
}
