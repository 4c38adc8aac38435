package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.internal.moment.StepLog;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Watches an application after its test has ended. Threading: the thread of the test. */
record Rest(Moments moments, StepLog log) {
    /** An application that does no work for this time has done its present work. */
    private static final Duration QUIET = Duration.ofMillis(300);

    /** An application with a fast heartbeat is never quiet. */
    private static final Duration QUIET_LIMIT = Duration.ofSeconds(1);

    private static final Duration RETURN_LIMIT = Duration.ofSeconds(15);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

    /** Waits until this many members and sessions are back, and the application is quiet. */
    void await(int population) {
        if (population > 0 && !moments.areBack(population)) {
            Polling.await("the clients are back", RETURN_LIMIT, () -> moments.areBack(population));
        }
        long beginNanos = System.nanoTime();
        Polling.awaitCountdown(
                "the application is quiet",
                QUIET_LIMIT,
                () -> QUIET.minus(
                        Collections.min(List.of(log.sinceWork(), Duration.ofNanos(System.nanoTime() - beginNanos)))));
    }

    /** Lets time pass, until one of two limits: on the clock of this JVM, and in real time. */
    static void idle(Duration onClock, Duration inRealTime) {
        long endMillis = Run.realMillis() + inRealTime.toMillis();
        boolean unusedIsOver = Polling.askEvery(
                BETWEEN_LOOKS,
                "the application has been idle",
                onClock,
                () -> Run.realMillis() >= endMillis,
                Boolean::booleanValue);
    }
}
