package io.embeddedcluster.internal.judge.check;

import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.record.RecordFormatException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The batches in a part of a log.
 *
 * @param batches those that can be read, by offset
 * @param damage a description of each place that cannot be read
 */
public record LogContent(List<RecordBatch> batches, List<String> damage) {

    /** Copies the lists. */
    public LogContent {
        batches = List.copyOf(batches);
        damage = List.copyOf(damage);
    }

    /** Reads the bytes of a log, as its segments or other pieces of whole batches. */
    public static LogContent read(List<ByteBuffer> pieces) {
        List<RecordBatch> readable = new ArrayList<>();
        List<String> damage = new ArrayList<>();
        for (ByteBuffer piece : pieces) {
            try {
                for (RecordBatch batch : RecordBatch.split(piece)) {
                    if (batch.isIntact()) {
                        readable.add(batch);
                    } else {
                        damage.add("a batch at offset " + batch.baseOffset() + " whose checksum is wrong");
                    }
                }
            } catch (RecordFormatException e) {
                damage.add("bytes that are not a batch: " + e.getMessage());
            }
        }
        return new LogContent(readable, damage);
    }
}
