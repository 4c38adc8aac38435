package io.embeddedcluster.internal.explore.confirm;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.explore.run.Outcome;
import io.embeddedcluster.internal.explore.run.Outcomes;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FlakinessTest {

    /** Each letter is one fresh run: it passes, fails, or loses its worker. The last letter stands for all further runs. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PPF     | 3600 | 3  | FLAKY  MeterTest#counts fails without any fault, in 1 of 3 runs: was 15
            FFP     | 3600 | 3  | FLAKY  MeterTest#counts fails without any fault, in 2 of 3 runs: was 15
            P       | 3600 | 30 | ''
            F       | 3600 | 30 | ''
            PLF     | 3600 | 2  | ''
            PPPPPF  | 0    | 5  | ''
            """)
    void testIsFlakyOnlyIfFreshRunsBothPassAndFail(String runs, int seconds, int runCount, String line) {
        AtomicInteger count = new AtomicInteger();

        assertThat(Flakiness.of(
                                () -> outcome(runs.charAt(Math.min(count.getAndIncrement(), runs.length() - 1))),
                                Duration.ofSeconds(seconds))
                        .map(flaky -> flaky.line("MeterTest#counts"))
                        .orElse(""))
                .isEqualTo(line);
        assertThat(count).hasValue(runCount);
    }

    private static Outcome outcome(char letter) {
        return switch (letter) {
            case 'P' -> Outcomes.passedWithoutFaults("");
            case 'F' -> Outcomes.failed("was 15");
            default -> Outcome.lost("its worker has ended");
        };
    }
}
