package io.embeddedcluster.internal.judge.check;

import io.embeddedcluster.internal.judge.promise.SeenOnWire;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import java.util.zip.CRC32C;

/**
 * A record batch in the log of one replica.
 *
 * @param baseOffset the offset of the first record
 * @param lastOffset the offset of the last record
 * @param leaderEpoch the leader epoch in which the batch was appended
 * @param producer identifies the batch
 * @param digest a hash of all its bytes
 * @param contents as in {@link SeenOnWire}
 */
public record LoggedBatch(
        long baseOffset, long lastOffset, int leaderEpoch, ProducerSequence producer, long digest, int contents) {

    /** {@return what a check needs to know of this batch} */
    static LoggedBatch of(RecordBatch batch, int contents) {
        CRC32C all = new CRC32C();
        all.update(batch.bytes().duplicate());
        // The checksum of a batch does not cover its base offset and leader epoch. The checksum of all bytes covers
        // them.
        long digest = all.getValue() << Integer.SIZE | Integer.toUnsignedLong(batch.crc());
        return new LoggedBatch(
                batch.baseOffset(),
                batch.lastOffset(),
                batch.leaderEpoch(),
                new ProducerSequence(batch.producerId(), batch.producerEpoch(), batch.baseSequence()),
                digest,
                contents);
    }

    /** {@return whether this is the same batch, although compaction may have removed some records of either} */
    boolean isSameApartFromRecords(LoggedBatch other) {
        return equals(new LoggedBatch(
                other.baseOffset, other.lastOffset, other.leaderEpoch, other.producer, digest, contents));
    }
}
