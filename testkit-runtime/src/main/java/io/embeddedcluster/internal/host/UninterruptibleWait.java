package io.embeddedcluster.internal.host;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Waits for a short operation of an event loop. An interrupt does not end the wait, because the operation would then be half done. The
 * thread stays interrupted, so its next normal wait ends.
 *
 * <p>Threading: any thread except event loops.
 */
public final class UninterruptibleWait {

    private UninterruptibleWait() {}

    /** Returns whether the latch reached zero within the limit. */
    public static boolean on(CountDownLatch latch, Duration limit) {
        return uninterrupted(limit, nanos -> latch.await(nanos, TimeUnit.NANOSECONDS));
    }

    /** Returns whether the thread ended within the limit. */
    public static boolean onEndOf(Thread thread, Duration limit) {
        return uninterrupted(limit, nanos -> {
            TimeUnit.NANOSECONDS.timedJoin(thread, nanos);
            return !thread.isAlive();
        });
    }

    private static boolean uninterrupted(Duration limit, Wait wait) {
        long deadlineNanos = UnpausedTime.nanos() + limit.toNanos();
        boolean isInterrupted = false;
        try {
            while (true) {
                try {
                    boolean isDone = wait.await(UnpausedTime.nanosToBlock(deadlineNanos - UnpausedTime.nanos()));
                    if (isDone || deadlineNanos - UnpausedTime.nanos() <= 0) {
                        return isDone;
                    }
                } catch (InterruptedException e) {
                    isInterrupted = true;
                }
            }
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private interface Wait {

        boolean await(long nanos) throws InterruptedException;
    }
}
