package io.embeddedcluster.redis.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CountedSecondsTest {

    @ParameterizedTest
    @CsvSource({
        "OBJECT IDLETIME a, :0, :1, 1, true",
        "OBJECT IDLETIME a, :0, :2, 1, false",
        "TTL a, :100, :101, 99, false",
        "TTL a, :100, :101, 100, true",
        "TTL a, :99, :101, 1000, false",
        "TTL a, :-1, :0, 5000, false",
        "STRLEN a, :1, :2, 5000, false"
    })
    void onlyTheElapsedTimeExplainsADifference(
            String command, String ours, String real, long elapsedMillis, boolean isExplained) {
        assertThat(CountedSeconds.explain(command, ours, real, Duration.ofMillis(elapsedMillis)))
                .isEqualTo(isExplained);
    }
}
