package io.embeddedcluster.internal.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RateCounterTest {

    private final RateCounter counter = new RateCounter("read", 1_000);

    @Test
    void pauseHasStepsWithoutEvents() {
        LongStream.of(1_000, 10_999, 31_000).forEach(counter::count);

        assertThat(counter.rate().counts()).containsExactly(2, 0, 0, 1);
    }

    @Test
    void longRunGetsLongerStepsAndKeepsItsEvents() {
        LongStream.of(1_000, 11_000, 41_000, 200_001_000).forEach(counter::count);

        assertThat(counter.rate().stepMicros()).isEqualTo(40_000);
        assertThat(counter.rate().counts()).hasSize(5_001).startsWith(2, 1, 0).endsWith(0, 1);
    }
}
