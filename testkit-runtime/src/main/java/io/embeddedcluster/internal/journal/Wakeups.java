package io.embeddedcluster.internal.journal;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Wakes the threads that wait for a condition, when an event may have changed the condition. All worlds of the JVM share the wake-ups, because a
 * condition can be about any world.
 *
 * <p>Threading: any thread. No method blocks.
 */
public final class Wakeups {

    /** Null if no thread has asked for the next event. An event then costs one read. */
    private static final AtomicReference<@Nullable CountDownLatch> NEXT = new AtomicReference<>();

    private Wakeups() {}

    /** {@return a latch that opens at the next event} A thread must take the latch before it evaluates its condition, or it can miss an event. */
    public static CountDownLatch next() {
        CountDownLatch fresh = new CountDownLatch(1);
        CountDownLatch present = NEXT.compareAndExchange(null, fresh);
        return present == null ? fresh : present;
    }

    /** Announces an event. */
    public static void raise() {
        CountDownLatch awaited = NEXT.get();
        if (awaited != null && NEXT.compareAndSet(awaited, null)) {
            awaited.countDown();
        }
    }
}
