package io.embeddedcluster.internal.explore.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** The watchdog knows when a test has left its lines, also if the testkit holds the test there. */
class TestThreadTest {

    private Runnable look = () -> {};

    @Test
    void eachHoldCountsForItsOwnLine() {
        TestThread watchdog = new TestThread(this::repeatByHand, () -> false);
        Throwable beforeAll = new AssertionError();
        hold(watchdog, 3);
        Throwable afterFirstHold = new AssertionError();
        hold(watchdog, 3);
        Throwable afterSecondHold = new AssertionError();
        OptionalLong leftFirst = watchdog.timeOf(afterFirstHold);
        long beforeEndNanos = System.nanoTime();

        watchdog.close();

        assertThat(watchdog.timeOf(beforeAll)).isEmpty();
        assertThat(watchdog.timeOf(afterFirstHold)).isPresent().isEqualTo(leftFirst);
        assertThat(watchdog.timeOf(afterSecondHold).orElseThrow() - beforeEndNanos)
                .isNotNegative();
    }

    @Test
    void shortWaitInTheLastRoundOfALoopCounts() {
        TestThread watchdog = new TestThread(this::repeatByHand, () -> false);
        for (int lookCount : List.of(3, 0)) {
            look.run();
            hold(watchdog, lookCount);
        }
        Throwable failure = new AssertionError();
        long beforeEndNanos = System.nanoTime();

        watchdog.close();

        assertThat(watchdog.timeOf(failure).orElseThrow() - beforeEndNanos).isNotNegative();
    }

    private Runnable repeatByHand(Runnable round) {
        look = round;
        return () -> {};
    }

    private void hold(TestThread watchdog, int lookCount) {
        int line = TestThread.lineOf(Thread.currentThread().getStackTrace()).orElseThrow();
        Duration unusedTime = watchdog.hold(line, () -> {
            Collections.nCopies(lookCount, look).forEach(Runnable::run);
            return Duration.ZERO;
        });
    }
}
