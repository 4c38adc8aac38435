package io.embeddedcluster.rocketmq.internal.wire;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;

/** The header of a frame in binary form, which a client uses with {@code -Drocketmq.serialize.type=ROCKETMQ}. */
final class BinaryHeader {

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
        return new Frame(code, opaque, flags, remark, fields, body);
    }

    private static ByteBuffer take(ByteBuffer bytes, int count) {
        ByteBuffer part = bytes.slice(bytes.position(), count);
        bytes.position(bytes.position() + count);
        return part;
    }
}
