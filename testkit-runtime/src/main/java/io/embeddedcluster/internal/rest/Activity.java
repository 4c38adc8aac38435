package io.embeddedcluster.internal.rest;

import java.time.Duration;

/** The faults and the work of one run. */
public interface Activity {

    /** {@return the time, as {@link System#nanoTime} has it} */
    long nanos();

    /** {@return how many faults have come} */
    int faultCount();

    /** {@return whether a fault lasts that shows its harm only if other clients work} */
    boolean needsOtherWork();

    /** {@return how often the application has made progress} */
    long progressCount();

    /** {@return how much of this progress were writes, sends and effects} */
    long writeCount();

    /** {@return whether the application has made progress after a time of {@link #nanos}} */
    boolean hasWorkedSince(long nanos);

    /** {@return the time since the end of the faults and the last progress} */
    Duration quiet();

    /** {@return whether the application has been at rest for this time} */
    boolean hasRested(Duration time);

    /** Waits until the application has been at rest for this time. The rest before this call does not count. */
    void await(Duration time);

    /**
     * Waits like {@link #await} for the sum of two times, but only until a fault has come.
     *
     * @param pause after which the application has gone on in a run without faults. It passes in full, also if the clock does not jump
     */
    void awaitFault(Duration pause, Duration rest);

    /** Lets time pass. */
    void sleep(Duration time);
}
