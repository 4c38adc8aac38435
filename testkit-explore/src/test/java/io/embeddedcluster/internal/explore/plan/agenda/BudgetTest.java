package io.embeddedcluster.internal.explore.plan.agenda;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BudgetTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final AtomicLong nanos = new AtomicLong();
    private final Budget budget = new Budget(Optional.of("2"), nanos::get);

    private long pass(int seconds) {
        return nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
    }

    @Test
    void onlyExplorationsCountAndNoTimeCountsTwice() {
        pass(500);
        budget.spendOn(() -> budget.spendOn(() -> pass(110)));
        pass(500);

        assertThat(budget.share(MINUTE, 1)).hasSeconds(10);
        assertThat(budget.isSpent()).isFalse();
        budget.spendOn(() -> pass(10));
        assertThat(budget.isSpent()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1, 60", "4, 30", "141, 20"})
    void testsShareTheTime(int testCount, int seconds) {
        assertThat(budget.share(MINUTE, testCount)).hasSeconds(seconds);
    }

    @ParameterizedTest
    @CsvSource({"1, 60", "3, 20", "4, 7", "6, 0"})
    void laterTestsKeepTheTimeForTheirPreparation(int testCount, int seconds) {
        assertThat(budget.shareForNewMoments(MINUTE, testCount, Duration.ofSeconds(30))
                        .toSeconds())
                .isEqualTo(seconds);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "0.0", "-1", "5m", "1,5"})
    void wrongMinutesAreRefused(String minutes) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Suite.of(Optional.of(minutes)))
                .withMessageStartingWith("minutes: " + minutes + " (expected: ");
    }
}
