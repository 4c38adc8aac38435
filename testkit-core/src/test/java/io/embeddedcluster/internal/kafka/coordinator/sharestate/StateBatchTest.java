package io.embeddedcluster.internal.kafka.coordinator.sharestate;

import static io.embeddedcluster.internal.kafka.coordinator.sharestate.RecordState.ACKNOWLEDGED;
import static io.embeddedcluster.internal.kafka.coordinator.sharestate.RecordState.AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class StateBatchTest {

    @Test
    void aLateWriteDoesNotUndoANewerOne() {
        assertThat(StateBatch.merge(
                        List.of(batch(2, 3, ACKNOWLEDGED, 1), batch(6, 7, AVAILABLE, 2), batch(0, 9, AVAILABLE, 1)), 0))
                .containsExactly(
                        batch(0, 1, AVAILABLE, 1),
                        batch(2, 3, ACKNOWLEDGED, 1),
                        batch(4, 5, AVAILABLE, 1),
                        batch(6, 7, AVAILABLE, 2),
                        batch(8, 9, AVAILABLE, 1));
    }

    @Test
    void equalNeighboursAreJoinedFromTheStartOffsetOnAndGapsStay() {
        assertThat(StateBatch.merge(
                        List.of(
                                batch(0, 1, AVAILABLE, 3),
                                batch(2, 5, AVAILABLE, 1),
                                batch(6, 7, AVAILABLE, 1),
                                batch(9, 9, AVAILABLE, 1)),
                        4))
                .containsExactly(batch(4, 7, AVAILABLE, 1), batch(9, 9, AVAILABLE, 1));
    }

    private static StateBatch batch(long first, long last, RecordState state, int deliveryCount) {
        return new StateBatch(first, last, state.code(), (short) deliveryCount);
    }
}
