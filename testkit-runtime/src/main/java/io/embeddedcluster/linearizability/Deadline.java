package io.embeddedcluster.linearizability;

import java.time.Duration;

/** A moment in real time at which a search ends. */
record Deadline(long nanos) {

    static Deadline after(Duration time) {
        return new Deadline(System.nanoTime() + time.toNanos());
    }

    boolean hasPassed() {
        return System.nanoTime() - nanos >= 0;
    }

    /** {@return the end of the first of several equal parts of the remaining time} */
    Deadline firstPartOf(int partCount) {
        long now = System.nanoTime();
        return new Deadline(now + (nanos - now) / partCount);
    }
}
