package io.embeddedcluster.internal.agent;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Takes the time until rest out of the waits of a test. Only the classes that have waited read an earlier time, and only on the thread of the
 * test. So a client that the test calls agrees with its own threads.
 *
 * <p>Threading: the thread of the test; any thread can call {@link #lagNanos}.
 */
final class StoppedWaits {

    private static volatile @Nullable StoppedWaits present;

    private final Thread thread = Thread.currentThread();
    private final Map<String, Long> lagsByClass = new HashMap<>();

    private StoppedWaits() {}

    static void add(Set<String> classes, long nanos) {
        StoppedWaits waits = present;
        if (waits == null || !waits.thread.equals(Thread.currentThread())) {
            waits = new StoppedWaits();
            present = waits;
        }
        for (String name : classes) {
            waits.lagsByClass.put(name, waits.lagsByClass.getOrDefault(name, 0L) + nanos);
        }
    }

    static void clear() {
        present = null;
    }

    /** {@return by how much the clock is behind for the class that reads it at present} */
    static long lagNanos() {
        StoppedWaits waits = present;
        if (waits == null || !waits.thread.equals(Thread.currentThread())) {
            return 0;
        }
        for (StackTraceElement frame : new Throwable().getStackTrace()) {
            if (!isPartOfClock(frame.getClassName())) {
                return waits.lagsByClass.getOrDefault(frame.getClassName(), 0L);
            }
        }
        return 0;
    }

    private static boolean isPartOfClock(String name) {
        return name.equals(StoppedWaits.class.getName())
                || name.equals(SkippingClock.class.getName())
                || name.startsWith("java.time.");
    }
}
