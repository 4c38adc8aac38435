package io.embeddedcluster.internal.agent;

/** The clock of a worker: real time plus all jumps so far. It never runs backwards, and never slower than real time. Threading: any thread. */
public final class SkippingClock {

    static final long NANOS_PER_MILLI = 1_000_000;

    /** Whole milliseconds, so that all clocks of the JDK agree on when a millisecond begins. */
    private static volatile long skippedMillis;

    private SkippingClock() {}

    /** Replaces {@link System#nanoTime}. */
    public static long nanoTime() {
        return commonNanos() - StoppedWaits.lagNanos();
    }

    /** {@return {@link #nanoTime} without the {@link StoppedWaits}} */
    static long commonNanos() {
        return System.nanoTime() + skippedMillis * NANOS_PER_MILLI;
    }

    /** Replaces {@link System#currentTimeMillis}. */
    public static long currentTimeMillis() {
        return System.currentTimeMillis() + skippedMillis - StoppedWaits.lagNanos() / NANOS_PER_MILLI;
    }

    /** Corrects the reading from which {@code java.time} makes an instant. With -1, the JVM asks for another reading. */
    public static long adjust(long nanos) {
        return nanos == -1 ? nanos : nanos + skippedMillis * NANOS_PER_MILLI - StoppedWaits.lagNanos();
    }

    static long skippedMillis() {
        return skippedMillis;
    }

    /** Moves the clock to a value of {@link #nanoTime}, or up to a millisecond further. Only the timekeeper calls this method. */
    static void jumpTo(long nanos) {
        skippedMillis = Math.max(skippedMillis, Math.floorDiv(nanos - System.nanoTime(), NANOS_PER_MILLI) + 1);
    }
}
