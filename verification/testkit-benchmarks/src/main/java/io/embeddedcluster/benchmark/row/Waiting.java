package io.embeddedcluster.benchmark.row;

import java.time.Duration;
import java.util.concurrent.Callable;

/** Waits for conditions that can only be polled. */
final class Waiting {

    private static final Duration PAUSE = Duration.ofMillis(5);

    private Waiting() {}

    /**
     * Polls a condition until it is true.
     *
     * @throws IllegalStateException if the condition is not true within the limit
     */
    static void until(String what, Duration limit, Callable<Boolean> condition) throws Exception {
        long begin = System.nanoTime();
        while (!condition.call()) {
            if (System.nanoTime() - begin > limit.toNanos()) {
                throw new IllegalStateException("not within " + limit.toSeconds() + " s: " + what);
            }
            Thread.sleep(PAUSE.toMillis());
        }
    }
}
