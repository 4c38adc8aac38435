package io.embeddedcluster.internal.explore.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** The watchdog knows when a test has left its lines, also if the testkit holds the test there. */
class TestThreadTest {

    private Runnable look = () -> {};

    @Test
    void eachHoldCountsForItsOwnLine() {
        TestThread watchdog = new TestThread(this::repeatByHand, () -> false);
        Throwable beforeAll = new AssertionError();
        holdForThreeLooks(watchdog);
        Throwable afterFirstHold = new AssertionError();
        holdForThreeLooks(watchdog);
        Throwable afterSecondHold = new AssertionError();
        OptionalLong leftFirst = watchdog.timeOf(afterFirstHold);
        long beforeEndNanos = System.nanoTime();

        watchdog.close();

        assertThat(watchdog.timeOf(beforeAll)).isEmpty();
        assertThat(watchdog.timeOf(afterFirstHold)).isPresent().isEqualTo(leftFirst);
        assertThat(watchdog.timeOf(afterSecondHold).orElseThrow() - beforeEndNanos)
                .isNotNegative();
    }

    private Runnable repeatByHand(Runnable round) {
        look = round;
        return () -> {};
    }

    private void holdForThreeLooks(TestThread watchdog) {
        Duration unusedTime = watchdog.hold(() -> {
            Collections.nCopies(3, look).forEach(Runnable::run);
            return Duration.ZERO;
        });
    }
}
