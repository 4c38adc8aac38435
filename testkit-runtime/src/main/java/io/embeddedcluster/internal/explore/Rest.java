package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.internal.moment.Quiet;
import io.embeddedcluster.internal.moment.StepLog;
import io.embeddedcluster.internal.worker.SkippedTime;
import java.time.Duration;
import java.util.function.Supplier;

/** Watches an application after its test has ended. Threading: the thread of the test. */
record Rest(Moments moments, StepLog log) {

    private static final Duration QUIET_LIMIT = Duration.ofSeconds(1);

    private static final Duration RETURN_LIMIT = Duration.ofSeconds(15);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

    /** Waits until this many members and sessions are back, and the application is quiet. */
    void await(int population) {
        if (population > 0) {
            Polling.await("the clients are back", RETURN_LIMIT, () -> moments.areBack(population));
        }
        Quiet.await(QUIET_LIMIT, System.nanoTime(), log::sinceWork, () -> false);
    }

    /** Waits for the work that a client repeats after a pause, such as the release of a lock. */
    void awaitRetries() {
        boolean unusedHasJumped = idle(FailureTimes.SHORTEST_WAIT, FailureTimes.SHORTEST_WAIT);
        await(0);
    }

    /** Lets time pass on the clock of this JVM. If the clock does not jump, only the real time passes, and the result is false. */
    static boolean idle(Duration onClock, Duration inRealTime) {
        Supplier<Boolean> isTooSlow = SkippedTime.failsToJumpFor(inRealTime)::getAsBoolean;
        return !Polling.askEvery(
                BETWEEN_LOOKS, "the application has been idle", onClock, isTooSlow, Boolean::booleanValue);
    }
}
