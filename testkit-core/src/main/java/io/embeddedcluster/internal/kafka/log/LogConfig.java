package io.embeddedcluster.internal.kafka.log;

import io.embeddedcluster.internal.config.InvalidConfigException;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.config.TopicConfig;
import io.embeddedcluster.internal.kafka.record.TimestampType;
import java.util.Map;

/**
 * The settings of a log, from the configs of its topic and its broker. They are parsed once, so that an append need not look up names.
 *
 * @param segments {@code segment.bytes} and {@code segment.ms}
 * @param retention which segments are deleted because of age or size
 * @param compaction when older values of a key are deleted; if it is on, each record needs a key
 * @param compression how batches are compressed
 * @param maxMessageBytes {@code max.message.bytes}: the largest batch that a producer may send
 * @param timestampType {@code message.timestamp.type}
 * @param timestampBeforeMaxMillis {@code message.timestamp.before.max.ms}
 * @param timestampAfterMaxMillis {@code message.timestamp.after.max.ms}
 * @param producerIdExpirationMillis {@code producer.id.expiration.ms} of the broker
 * @param flushMessages {@code flush.messages}: how many records may be appended before a flush
 * @param flushMillis {@code flush.ms}
 * @param maxDecompressedMessageBytes {@code max.decompressed.message.bytes}: the longest record in a compressed batch
 */
public record LogConfig(
        SegmentLimits segments,
        Retention retention,
        Compaction compaction,
        TopicCompression compression,
        int maxMessageBytes,
        TimestampType timestampType,
        long timestampBeforeMaxMillis,
        long timestampAfterMaxMillis,
        long producerIdExpirationMillis,
        long flushMessages,
        long flushMillis,
        int maxDecompressedMessageBytes) {

    /** Kafka's defaults. */
    public static final LogConfig DEFAULTS = of(TopicConfig.of(Map.of(), BrokerConfig.DEFAULTS), BrokerConfig.DEFAULTS);

    /**
     * Checks the configs of a new topic as Kafka does, and whether the logs here support them.
     *
     * @throws InvalidConfigException if a name is unknown, or a value is not allowed or not supported; names the first such config
     */
    public static void validate(Map<String, String> overrides, BrokerConfig broker) {
        TopicConfig.validate(overrides, broker);
        of(TopicConfig.of(overrides, broker), broker).compression().requireLibrary();
    }

    /** Returns the settings of a log of this topic. */
    public static LogConfig of(TopicConfig topic, BrokerConfig broker) {
        return new LogConfig(
                new SegmentLimits(topic.segmentBytes(), segmentMillis(topic)),
                new Retention(topic.isDeleted(), topic.retentionMillis(), topic.retentionBytes()),
                new Compaction(
                        topic.isCompacted(),
                        topic.doubleValue("min.cleanable.dirty.ratio"),
                        topic.longValue("min.compaction.lag.ms"),
                        topic.longValue("max.compaction.lag.ms"),
                        topic.longValue("delete.retention.ms")),
                TopicCompression.of(topic),
                topic.maxMessageBytes(),
                topic.isLogAppendTime() ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME,
                topic.timestampLimitMillis("message.timestamp.before.max.ms"),
                topic.timestampLimitMillis("message.timestamp.after.max.ms"),
                broker.intValue("producer.id.expiration.ms"),
                topic.longValue("flush.messages"),
                topic.longValue("flush.ms"),
                topic.intValue("max.decompressed.message.bytes"));
    }

    /** The active segment is never cleaned. As in Kafka, it is therefore closed after {@code max.compaction.lag.ms} at the latest. */
    private static long segmentMillis(TopicConfig topic) {
        return topic.isCompacted()
                ? Math.min(topic.segmentMillis(), topic.longValue("max.compaction.lag.ms"))
                : topic.segmentMillis();
    }
}
