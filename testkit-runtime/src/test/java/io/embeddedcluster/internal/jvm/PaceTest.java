package io.embeddedcluster.internal.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PaceTest {

    @ParameterizedTest
    @CsvSource({
        "an application spins, 2000, 2000, 0, false, true",
        "an application spins on two processors, 1000, 2000, 0, false, false",
        "an application spins on a busy machine, 10000, 2000, 3000, false, true",
        "a child process runs, 2000, 10, 0, true, true",
        "a child process has just begun, 1900, 10, 0, true, false",
        "the clock jumps, 2000, 2000, 4000, false, false",
        "the JVM waits for a processor, 8000, 900, 0, false, false",
        "the clock jumps on a busy machine, 25000, 2500, 30000, false, false",
        "the agent has missed a wait, 20000, 100, 0, false, true"
    })
    void onlyTheOwnTimeOfTheJvmEndsAWatchOfTwoSeconds(
            String situation,
            long realMillis,
            long processorMillis,
            long skippedMillis,
            boolean isHeldUp,
            boolean ends) {
        Pace pace = new Pace(
                TimeUnit.MILLISECONDS.toNanos(realMillis),
                TimeUnit.MILLISECONDS.toNanos(processorMillis),
                TimeUnit.MILLISECONDS.toNanos(skippedMillis));

        assertThat(pace.isTooSlow(Duration.ofSeconds(2), isHeldUp))
                .as(situation)
                .isEqualTo(ends);
    }
}
