package io.embeddedcluster.internal.kafka.log;

import io.embeddedcluster.internal.config.InvalidConfigException;
import io.embeddedcluster.internal.kafka.config.TopicConfig;
import io.embeddedcluster.internal.kafka.record.Compression;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.record.RecordBatchBuilder;
import io.embeddedcluster.internal.kafka.record.RecordFormatException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The compression that a leader applies to the batches of a topic, by {@code compression.type}.
 *
 * @param fixed the topic's own compression; null if batches stay as the producer sent them
 */
public record TopicCompression(@Nullable Compression fixed) {

    /** Batches stay as the producer sent them. */
    static final TopicCompression PRODUCER = new TopicCompression(null);

    static TopicCompression of(TopicConfig config) {
        String type = config.stringValue("compression.type");
        return switch (type) {
            case "producer" -> PRODUCER;
            case "uncompressed" -> new TopicCompression(Compression.NONE);
            default -> new TopicCompression(Compression.valueOf(type.toUpperCase(Locale.ROOT)));
        };
    }

    // Reference kafka#logs-and-memory: Our brokers refuse a `compression.type` whose library is not on the class path
    // of the test.
    /** @throws InvalidConfigException if the library of that compression is not on the class path */
    void requireLibrary() {
        if (fixed != null && !fixed.isAvailable()) {
            throw new InvalidConfigException("Invalid value " + fixed.name().toLowerCase(Locale.ROOT)
                    + " for configuration compression.type: brokers here compress with the libraries of the class path,"
                    + " and " + fixed.library() + " is not there");
        }
    }

    /**
     * Returns the batch with the topic's compression: the same batch if it already has this compression.
     *
     * @throws RecordFormatException if the producer's batch cannot be decompressed
     */
    RecordBatch apply(RecordBatch batch) {
        if (fixed == null || batch.compression().filter(fixed::equals).isPresent()) {
            return batch;
        }
        RecordBatchBuilder builder = RecordBatchBuilder.like(batch).compression(fixed);
        batch.records().forEach(builder::add);
        return builder.build();
    }
}
