package io.embeddedcluster.internal.explore.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.explore.record.OwnCalls;
import io.embeddedcluster.internal.explore.record.Usual;
import io.embeddedcluster.internal.explore.record.Work;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MissingWorkTest {

    @ParameterizedTest
    @CsvSource({
        "4, 4, 4, '', false",
        "4, 4, 3, '', true",
        "4, 4, 3, SET, false",
        "4, 5, 1, '', false",
        "4, 5, 0, '', true",
        "0, 5, 0, '', false"
    })
    void numberIsDueOnlyIfBothRunsHaveItAndItIsNoHeartbeat(
            int first, int second, int count, String heartbeat, boolean isMissing) {
        Usual usual = new Usual(
                Stream.of(first, second)
                        .map(due -> new Work(Map.of(), Map.of(RecordBuilder.step("SET"), due)))
                        .toList(),
                Set.of(RecordBuilder.step(heartbeat)),
                Set.of(),
                0,
                List.of(),
                Duration.ZERO,
                new OwnCalls(Set.of(), true),
                0,
                0,
                null,
                null);

        assertThat(MissingWork.of(usual, Map.of(RecordBuilder.step("SET"), count), LongUnaryOperator.identity()))
                .hasSize(isMissing ? 1 : 0);
    }
}
