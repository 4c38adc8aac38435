package io.embeddedcluster.rocketmq.internal.check;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.rocketmq.internal.store.Message;
import io.embeddedcluster.rocketmq.internal.store.StoredMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.InflaterInputStream;

/** Shows a stored message as its producer has written it. */
public final class MessageText {

    /** The property with the keys of a message. */
    public static final String KEYS = "KEYS";

    private static final int COMPRESSED = 1;
    private static final int COMPRESSION_BITS = 0x700;

    /** By the bits of the compression. RocketMQ's client brings both libraries. Each other compression is zlib. */
    private static final Map<Integer, String> STREAMS =
            Map.of(0x100, "net.jpountz.lz4.LZ4FrameInputStream", 0x200, "com.github.luben.zstd.ZstdInputStream");

    private static final int LABEL_BYTES = 40;

    /**
     * The size up to which the testkit decompresses the body of a message to show it in {@code messages(topic)} or in
     * the recorded requests of clients. The limit is 1/32 of the heap if that is less. The testkit shows only the
     * beginning of a larger body. Consumers still get the whole body.
     */
    @Limit("RocketMQ")
    private static final int MOST_INFLATED_BYTES = 64 << 20;

    /** Clients and brokers add these properties. They can differ between the copies of a message. */
    private static final Pattern OF_ROCKETMQ = Pattern.compile(
            "UNIQ_KEY|WAIT|DELAY|CLUSTER|MSG_REGION|TRACE_ON|PGROUP|TRAN_MSG|RETRY_TOPIC|ORIGIN_MESSAGE_ID|RECONSUME_TIME|MAX_RECONSUME_TIMES|CONSUME_START_TIME|(MIN|MAX)_OFFSET|(REAL|TIMER|TRANSACTION)_.*|__.*");

    /** Spring gives each try of a send new values. */
    private static final Set<String> OF_SPRING = Set.of("id", "timestamp");

    private MessageText() {}

    /** {@return the body as text} A compressed body stays as it is if it is damaged, or if its library is missing. */
    public static String body(Message message) {
        if ((message.sysFlag() & COMPRESSED) == 0) {
            return RecordText.whole(message.body());
        }
        byte[] packed = new byte[message.body().remaining()];
        message.body().get(packed);
        try (InputStream in = unpacking(message, new ByteArrayInputStream(packed))) {
            return RecordText.whole(ByteBuffer.wrap(in.readNBytes(HeapShare.limit(MOST_INFLATED_BYTES, 32))));
        } catch (IOException | ReflectiveOperationException | RuntimeException | LinkageError unreadable) {
            return RecordText.whole(message.body());
        }
    }

    private static InputStream unpacking(Message message, InputStream packed) throws ReflectiveOperationException {
        String stream = STREAMS.get(message.sysFlag() & COMPRESSION_BITS);
        return stream == null
                ? new InflaterInputStream(packed)
                : Class.forName(stream)
                        .asSubclass(InputStream.class)
                        .getConstructor(InputStream.class)
                        .newInstance(packed);
    }

    /** {@return the beginning of the body; empty if the body is compressed} */
    static String label(Message message) {
        ByteBuffer body = message.body();
        if ((message.sysFlag() & COMPRESSED) != 0) {
            return "";
        }
        return StoredMessage.text(body, Math.min(body.remaining(), LABEL_BYTES)) + (body.hasRemaining() ? "…" : "");
    }

    /** {@return the body, and the properties that the application has set} */
    static Map<String, String> fields(Message message) {
        Map<String, String> fields = new LinkedHashMap<>(Map.of("body", body(message)));
        boolean isOfSpring = message.properties().keySet().containsAll(OF_SPRING);
        message.properties().forEach((name, value) -> {
            if (!OF_ROCKETMQ.matcher(name).matches() && !(isOfSpring && OF_SPRING.contains(name))) {
                fields.putIfAbsent(name, value);
            }
        });
        return fields;
    }
}
