package io.embeddedcluster.rabbitmq.internal.message;

import io.embeddedcluster.rabbitmq.internal.wire.Content;
import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;
import io.embeddedcluster.rabbitmq.internal.wire.MessageProperties;
import java.util.ArrayList;
import java.util.List;

/**
 * A message with what the queues must know of it. No code modifies the buffers of its content.
 *
 * @param id differs from the id of each other message; a later message of a node has a higher id
 * @param keys the routing key, and then the keys of the header {@code CC}
 * @param hiddenKeys the keys of the header {@code BCC}, which the content no longer has
 * @param ttlMillis the property {@code expiration}, or {@link #FOR_EVER}
 * @param hasDied whether a queue has written the header {@code x-death}, and not the publisher
 * @param failedCount how often quorum queues have taken the message back because of a rejection without requeue or a lost channel. A later
 *     quorum queue marks even its first delivery with this count
 */
public record Envelope(
        long id,
        String exchange,
        List<String> keys,
        List<String> hiddenKeys,
        Content content,
        int priority,
        boolean isPersistent,
        long ttlMillis,
        boolean hasDied,
        int failedCount) {

    /** The time to live of a message that does not expire. */
    public static final long FOR_EVER = Long.MAX_VALUE;

    /** Reads a message. Its content is a view of the bytes. */
    public static Envelope read(FieldReader in) {
        return new Envelope(
                in.int64(),
                in.longText(),
                in.list(FieldReader::longText),
                in.list(FieldReader::longText),
                new Content(in.bytes(), in.bytes()),
                in.octet(),
                in.flag(),
                in.int64(),
                in.flag(),
                in.int32());
    }

    /** Writes what {@link #read} reads. */
    public void write(FieldWriter out) {
        out.int64(id).longText(exchange).list(keys, Envelope::writeKey).list(hiddenKeys, Envelope::writeKey);
        out.bytes(content.properties())
                .bytes(content.body())
                .octet(priority)
                .flag(isPersistent)
                .int64(ttlMillis)
                .flag(hasDied)
                .int32(failedCount);
    }

    private static void writeKey(String key, FieldWriter out) {
        out.longText(key);
    }

    /** {@return this message after one more failed delivery} */
    public Envelope failed() {
        return new Envelope(
                id, exchange, keys, hiddenKeys, content, priority, isPersistent, ttlMillis, hasDied, failedCount + 1);
    }

    /** {@return the routing key that a consumer sees} */
    public String key() {
        return keys.get(0);
    }

    /** {@return all keys by which an exchange routes this message} */
    public List<String> allKeys() {
        if (hiddenKeys.isEmpty()) {
            return keys;
        }
        List<String> all = new ArrayList<>(keys);
        all.addAll(hiddenKeys);
        return all;
    }

    /** {@return the size of the body, which counts for the length limit of a queue} */
    public int bodyBytes() {
        return content.body().remaining();
    }

    /** {@return the parsed properties} */
    public MessageProperties properties() {
        return MessageProperties.read(content.properties());
    }
}
