package io.embeddedcluster.internal.judge.check;

import io.embeddedcluster.internal.judge.promise.SeenOnWire;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * The log of one replica.
 *
 * @param broker the node id of its broker
 * @param highWatermark the high watermark that this replica knows; exclusive. A new leader may not know it yet; then this is the end of the
 *     log with which it began
 * @param batches all batches that can be read, sorted by offset
 * @param damage descriptions of damaged places
 */
public record ReplicaLog(int broker, long highWatermark, List<LoggedBatch> batches, List<String> damage) {

    public ReplicaLog {
        batches = List.copyOf(batches);
        damage = List.copyOf(damage);
    }

    /** {@return the log of a replica with this content} */
    public static ReplicaLog of(int broker, long highWatermark, LogContent content) {
        return of(broker, highWatermark, content, batch -> SeenOnWire.UNKNOWN);
    }

    /** {@return the log of a replica, with a checksum of the contents of each batch} */
    public static ReplicaLog of(
            int broker, long highWatermark, LogContent content, ToIntFunction<RecordBatch> contents) {
        return new ReplicaLog(
                broker,
                highWatermark,
                content.batches().stream()
                        .map(batch -> LoggedBatch.of(batch, contents.applyAsInt(batch)))
                        .toList(),
                content.damage());
    }
}
