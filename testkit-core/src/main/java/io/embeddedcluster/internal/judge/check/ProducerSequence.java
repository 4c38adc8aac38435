package io.embeddedcluster.internal.judge.check;

/**
 * Identifies a batch of an idempotent producer.
 *
 * @param producerId the id of the producer, or -1 if it was not idempotent
 * @param producerEpoch the epoch of the producer
 * @param baseSequence the sequence number of the first record
 */
public record ProducerSequence(long producerId, short producerEpoch, int baseSequence) {

    /** {@return whether the producer was idempotent} */
    public boolean isIdempotent() {
        return producerId >= 0;
    }

    @Override
    public String toString() {
        return isIdempotent()
                ? "producer " + producerId + " epoch " + producerEpoch + " sequence " + baseSequence
                : "no producer id";
    }
}
