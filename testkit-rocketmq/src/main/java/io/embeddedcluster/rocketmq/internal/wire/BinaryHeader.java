package io.embeddedcluster.rocketmq.internal.wire;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/** The header of a frame in binary form, which a client uses with {@code -Drocketmq.serialize.type=ROCKETMQ}. */
final class BinaryHeader {

    private static final int JAVA = 0;

    private BinaryHeader() {}

    static Frame read(ByteBuffer header, ByteBuffer body) {
        int code = header.getShort();
        take(header, Byte.BYTES + Short.BYTES); // The language and the version.
        int opaque = header.getInt();
        int flags = header.getInt();
        String remark = Json.text(take(header, header.getInt()));
        ByteBuffer pairs = take(header, header.getInt());
        Map<String, String> fields = new LinkedHashMap<>();
        while (pairs.hasRemaining()) {
            fields.put(Json.text(take(pairs, pairs.getShort())), Json.text(take(pairs, pairs.getInt())));
        }
        return new Frame(code, opaque, flags, true, remark, fields, body);
    }

    private static ByteBuffer take(ByteBuffer bytes, int count) {
        ByteBuffer part = bytes.slice(bytes.position(), count);
        bytes.position(bytes.position() + count);
        return part;
    }

    static byte[] write(Frame frame) {
        ByteArrayOutputStream pairs = new ByteArrayOutputStream();
        frame.fields().forEach((name, value) -> {
            byte[] key = name.getBytes(StandardCharsets.UTF_8);
            byte[] text = value.getBytes(StandardCharsets.UTF_8);
            pairs.writeBytes(ByteBuffer.allocate(6 + key.length + text.length)
                    .putShort((short) key.length)
                    .put(key)
                    .putInt(text.length)
                    .put(text)
                    .array());
        });
        byte[] remark = frame.remark().getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(21 + remark.length + pairs.size())
                .putShort((short) frame.code())
                .put((byte) JAVA)
                .putShort((short) JsonHeader.VERSION)
                .putInt(frame.opaque())
                .putInt(frame.flags())
                .putInt(remark.length)
                .put(remark)
                .putInt(pairs.size())
                .put(pairs.toByteArray())
                .array();
    }
}
