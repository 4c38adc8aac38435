package io.embeddedcluster.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.internal.effect.EffectLog;
import io.embeddedcluster.internal.journal.EventJournal;
import io.embeddedcluster.internal.journal.Wakeups;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PollingTest {

    private static final Duration FOR_EVER = Duration.ofDays(1);
    private static final Duration SHORT = Duration.ofMillis(20);

    /** The event comes during the first question, so only a wait that has not missed the event asks again. */
    private static boolean wakesAt(Runnable event) {
        AtomicInteger questionCount = new AtomicInteger();
        return Polling.awaitCountdown("the event has come", FOR_EVER, () -> {
            if (questionCount.incrementAndGet() > 1) {
                return Duration.ZERO;
            }
            event.run();
            return FOR_EVER;
        });
    }

    @Test
    void journalEntryWakesAWait() {
        assertThat(wakesAt(() -> new EventJournal(() -> 0).record("node-1", "start", "")))
                .isTrue();
    }

    @Test
    void effectWakesAWait() {
        try (EffectLog log = new EffectLog(() -> 0)) {
            log.open("shipped");

            assertThat(wakesAt(() -> log.add("shipped", "order-1"))).isTrue();
        }
    }

    @Test
    void eventsCauseAtMostOneQuestionInEachMillisecond() {
        AtomicInteger questionCount = new AtomicInteger();

        Polling.awaitCountdown("never", SHORT, () -> {
            questionCount.incrementAndGet();
            Wakeups.raise();
            return FOR_EVER;
        });

        assertThat(questionCount.get()).isLessThanOrEqualTo((int) SHORT.toMillis() + 2);
    }

    /** With a pause that grows, this wait would take longer than the test may. */
    @Test
    void conditionCanTakeOneRecordInEachCall() {
        AtomicInteger recordCount = new AtomicInteger();

        assertThat(Polling.await("all records have come", FOR_EVER, () -> recordCount.incrementAndGet() == 2_000))
                .isTrue();
    }

    @Test
    void deadlineEndsEachPause() {
        assertThat(Polling.awaitCountdown("never", SHORT, () -> FOR_EVER)).isFalse();
        assertThat(Polling.askEvery(FOR_EVER, "never", SHORT, () -> "no", "yes"::equals))
                .isEqualTo("no");
        assertThat(Polling.awaitAny("never", SHORT, new CompletableFuture<>())).isFalse();
    }

    @Test
    void failedFutureEndsAWait() {
        CompletableFuture<?> failed = CompletableFuture.failedFuture(new ArithmeticException());

        assertThat(Polling.awaitAny("one has ended", FOR_EVER, new CompletableFuture<>(), failed))
                .isTrue();
    }

    @Test
    void interruptEndsAWaitAndStays() {
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> Polling.await("never", FOR_EVER, () -> false))
                .isInstanceOf(EngineException.class)
                .hasMessage("interrupted while waiting until never");
        assertThat(Thread.interrupted()).isTrue();
    }
}
