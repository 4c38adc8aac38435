package io.embeddedcluster.rocketmq.internal.check;

import io.embeddedcluster.internal.history.RecordText;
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
    private static final int LABEL_BYTES = 40;
    private static final int MOST_INFLATED_BYTES = 64 << 20;

    /** Clients and brokers add these properties. They can differ between the copies of a message. */
    private static final Pattern OF_ROCKETMQ = Pattern.compile(
            "UNIQ_KEY|WAIT|DELAY|CLUSTER|MSG_REGION|TRACE_ON|PGROUP|TRAN_MSG|RETRY_TOPIC|ORIGIN_MESSAGE_ID|RECONSUME_TIME|MAX_RECONSUME_TIMES|CONSUME_START_TIME|(MIN|MAX)_OFFSET|(REAL|TIMER|TRANSACTION)_.*|__.*");

    /** Spring gives each try of a send new values. */
    private static final Set<String> OF_SPRING = Set.of("id", "timestamp");

    private MessageText() {}

    /** {@return the body as text} Only the client's default compression, zlib, is undone. */
    public static String body(Message message) {
        if ((message.sysFlag() & COMPRESSED) == 0) {
            return RecordText.whole(message.body());
        }
        byte[] packed = new byte[message.body().remaining()];
        message.body().get(packed);
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(packed))) {
            return RecordText.whole(ByteBuffer.wrap(in.readNBytes(MOST_INFLATED_BYTES)));
        } catch (IOException otherCompression) {
            return RecordText.whole(message.body());
        }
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
