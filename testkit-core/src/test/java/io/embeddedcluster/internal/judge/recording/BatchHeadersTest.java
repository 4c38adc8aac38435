package io.embeddedcluster.internal.judge.recording;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class BatchHeadersTest {

    private static ByteBuffer twoBatches() {
        ByteBuffer first =
                new RecordBatchBuilder().baseOffset(5).add(0, null, "1").build().bytes();
        ByteBuffer second = new RecordBatchBuilder()
                .baseOffset(6)
                .leaderEpoch(3)
                .add(0, null, "2")
                .add(0, null, "3")
                .build()
                .bytes();
        return ByteBuffer.allocate(first.remaining() + second.remaining())
                .put(first)
                .put(second)
                .flip();
    }

    @Test
    void theBuffersMayEndAtAnyByte() {
        int size = twoBatches().remaining();
        for (int cut = 0; cut < size; cut++) {
            BatchHeaders headers = new BatchHeaders(
                    twoBatches().limit(cut),
                    twoBatches().position(cut).limit(cut + 1),
                    twoBatches().position(cut + 1));

            assertThat(headers.firstOffset()).isEqualTo(5);
            assertThat(headers.last().map(last -> last.lastOffset() + " in epoch " + last.leaderEpoch()))
                    .contains("7 in epoch 3");
        }
    }

    @Test
    void aDamagedLengthEndsTheSearch() {
        assertThat(new BatchHeaders(twoBatches().putInt(RecordBatch.LENGTH_AT, -12)).last())
                .isEmpty();
    }
}
