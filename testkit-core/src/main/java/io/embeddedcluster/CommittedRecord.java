package io.embeddedcluster;

import io.embeddedcluster.internal.engine.kafka.RecordTexts;
import io.embeddedcluster.internal.engine.kafka.StoredRecord;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * A record below the high watermark, read from the log of the leader and not by a consumer.
 *
 * <p>It has all parts of a {@code ConsumerRecord}, except the delivery count, which belongs to a share group.
 *
 * <p>Threading: any thread. Do not write to the arrays.
 */
public final class CommittedRecord {

    /** Says whose clock has given the timestamp of a record. */
    public enum TimestampType {
        /** The producer has chosen the timestamp. */
        CREATE_TIME,
        /** The leader has replaced the timestamp, because the topic has {@code message.timestamp.type=LogAppendTime}. */
        LOG_APPEND_TIME
    }

    /** A header of a record. Several headers of a record can have the same key. */
    public static final class Header {

        private final String key;
        private final byte @Nullable [] value;

        private Header(StoredRecord.Header stored) {
            key = stored.key();
            value = bytes(stored.value());
        }

        /** {@return the name of the header} */
        public String key() {
            return key;
        }

        /** {@return the bytes of the value; empty if the header has no value} */
        public Optional<byte[]> value() {
            return Optional.ofNullable(value);
        }

        /** {@return the value as UTF-8 text; empty if the header has no value} */
        public Optional<String> valueText() {
            return value().map(CommittedRecord::text);
        }

        @Override
        public String toString() {
            return key + "=" + valueText().orElse("null");
        }
    }

    private final String topic;
    private final int partition;
    private final long offset;
    private final long timestampMillis;
    private final TimestampType timestampType;
    private final int leaderEpoch;
    private final long producerId;
    private final byte @Nullable [] key;
    private final byte @Nullable [] value;
    private final List<Header> headers;
    private final RecordTexts texts;

    CommittedRecord(String topic, int partition, StoredRecord stored, RecordTexts texts) {
        this.topic = topic;
        this.partition = partition;
        offset = stored.offset();
        timestampMillis = stored.timestampMillis();
        timestampType = stored.hasLogAppendTime() ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME;
        leaderEpoch = stored.leaderEpoch();
        producerId = stored.producerId();
        key = bytes(stored.key());
        value = bytes(stored.value());
        headers = stored.headers().stream().map(Header::new).toList();
        this.texts = texts;
    }

    /** {@return the topic} */
    public String topic() {
        return topic;
    }

    /** {@return the number of the partition} */
    public int partition() {
        return partition;
    }

    /** {@return the offset in the partition} */
    public long offset() {
        return offset;
    }

    /** {@return the timestamp of the record, in milliseconds since 1970} */
    public long timestampMillis() {
        return timestampMillis;
    }

    /** {@return whose clock has given the timestamp} */
    public TimestampType timestampType() {
        return timestampType;
    }

    /** {@return the epoch of the leader that has appended the record; empty if it is unknown} */
    public OptionalInt leaderEpoch() {
        return leaderEpoch < 0 ? OptionalInt.empty() : OptionalInt.of(leaderEpoch);
    }

    /** {@return the bytes of the key; empty if the record has no key} */
    public Optional<byte[]> key() {
        return Optional.ofNullable(key);
    }

    /** {@return the bytes of the value; empty if the record has no value} */
    public Optional<byte[]> value() {
        return Optional.ofNullable(value);
    }

    /** {@return the key as text, like {@link #valueText}; empty if the record has no key} */
    public Optional<String> keyText() {
        return key().map(this::decoded);
    }

    /** {@return the value as UTF-8 text, or decoded with its schema from the cluster's registry; empty if the record has no value} */
    public Optional<String> valueText() {
        return value().map(this::decoded);
    }

    private String decoded(byte[] bytes) {
        return texts.decoder().apply(ByteBuffer.wrap(bytes)).orElseGet(() -> text(bytes));
    }

    /** {@return the length of the key in bytes; -1 if the record has no key, as in a {@code ConsumerRecord}} */
    public int serializedKeySize() {
        return key == null ? -1 : key.length;
    }

    /** {@return the length of the value in bytes; -1 if the record has no value, as in a {@code ConsumerRecord}} */
    public int serializedValueSize() {
        return value == null ? -1 : value.length;
    }

    /** {@return all headers, in the order in which the producer has added them} */
    public List<Header> headers() {
        return headers;
    }

    /** {@return the last header with this key; empty if the record has no such header} */
    public Optional<Header> lastHeader(String key) {
        Objects.requireNonNull(key, "key");
        return headers.stream().filter(header -> header.key().equals(key)).reduce((earlier, later) -> later);
    }

    /** {@return the value of the last header with this key, as UTF-8 text; empty if there is no such header, or if it has no value} */
    public Optional<String> headerText(String key) {
        return lastHeader(key).flatMap(Header::valueText);
    }

    /** Two records are equal if they have the same place, leader epoch, timestamp, key and value. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof CommittedRecord record
                && topic.equals(record.topic)
                && partition == record.partition
                && offset == record.offset
                && leaderEpoch == record.leaderEpoch
                && timestampMillis == record.timestampMillis
                && Arrays.equals(key, record.key)
                && Arrays.equals(value, record.value);
    }

    @Override
    public int hashCode() {
        return Objects.hash(topic, partition, offset);
    }

    /** Also shows the id of an idempotent producer, to find out which producer wrote a record twice. */
    @Override
    public String toString() {
        return topic + "-" + partition + "@" + offset + " " + keyText().orElse("null") + "="
                + valueText().orElse("null") + (producerId < 0 ? "" : " producer=" + producerId);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static byte @Nullable [] bytes(@Nullable ByteBuffer buffer) {
        if (buffer == null) {
            return null;
        }
        byte[] copy = new byte[buffer.remaining()];
        buffer.duplicate().get(copy);
        return copy;
    }
}
