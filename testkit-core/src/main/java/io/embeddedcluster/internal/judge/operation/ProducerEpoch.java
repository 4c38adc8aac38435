package io.embeddedcluster.internal.judge.operation;

import io.embeddedcluster.internal.kafka.record.RecordBatch;

/** An idempotent producer in one of its epochs. */
public record ProducerEpoch(long id, short epoch) {

    /** The producer is not idempotent. */
    public static final ProducerEpoch NONE =
            new ProducerEpoch(RecordBatch.NO_PRODUCER_ID, RecordBatch.NO_PRODUCER_EPOCH);

    /** {@return the producer of a batch} */
    public static ProducerEpoch of(RecordBatch batch) {
        return batch.hasProducerId() ? new ProducerEpoch(batch.producerId(), batch.producerEpoch()) : NONE;
    }

    /** {@return whether this is not {@link #NONE}} */
    public boolean isIdempotent() {
        return id > RecordBatch.NO_PRODUCER_ID;
    }
}
