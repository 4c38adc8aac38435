package io.embeddedcluster.rocketmq.internal.wire;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The header of a frame in binary form, which a client uses with {@code -Drocketmq.serialize.type=ROCKETMQ}. */
final class BinaryHeader {

    /** The index of a language is its number in the header. */
    private static final List<String> LANGUAGES =
            List.of("JAVA CPP DOTNET PYTHON DELPHI ERLANG RUBY OTHER HTTP GO PHP OMS RUST NODE_JS".split(" "));

    private BinaryHeader() {}

    static Frame read(ByteBuffer header, ByteBuffer body) {
        int code = header.getShort();
        int language = Byte.toUnsignedInt(header.get());
        Software software =
                new Software(language < LANGUAGES.size() ? LANGUAGES.get(language) : "OTHER", header.getShort());
        int opaque = header.getInt();
        int flags = header.getInt();
        String remark = Json.text(take(header, header.getInt()));
        ByteBuffer pairs = take(header, header.getInt());
        Map<String, String> fields = new LinkedHashMap<>();
        while (pairs.hasRemaining()) {
            fields.put(Json.text(take(pairs, pairs.getShort())), Json.text(take(pairs, pairs.getInt())));
        }
        return new Frame(code, opaque, flags, remark, fields, body, software);
    }

    private static ByteBuffer take(ByteBuffer bytes, int count) {
        ByteBuffer part = bytes.slice(bytes.position(), count);
        bytes.position(bytes.position() + count);
        return part;
    }
}
