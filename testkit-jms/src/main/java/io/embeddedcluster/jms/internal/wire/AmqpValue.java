package io.embeddedcluster.jms.internal.wire;

import io.embeddedcluster.internal.config.Limit;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A value of AMQP 1.0, as far as the relay needs it. A missing field and a field of another type look like null.
 *
 * @param descriptor the code of a described type, or -1
 * @param content a boolean, a long, a text, bytes, or the list of the values of a list, array or map; otherwise null
 * @spec https://docs.oasis-open.org/amqp/core/v1.0/amqp-core-types-v1.0.html AMQP 1.0, part 1: Types
 */
record AmqpValue(long descriptor, @Nullable Object content) {

    static final AmqpValue NULL = new AmqpValue(-1, null);

    /**
     * The nesting depth of the values in an AMQP 1.0 frame that the testkit's proxy in front of a broker can decode.
     * The body of a message does not count. After a deeper frame, the proxy only forwards the bytes of this connection,
     * so faults can no longer hit individual requests.
     */
    @Limit("JMS")
    private static final int MOST_DEPTH = 16;

    private static final int MOST_ELEMENTS = 1 << 16;

    static AmqpValue read(ByteBuffer in) {
        return read(in, in.get() & 0xff, 0);
    }

    /** AMQP 1.0, part 1.2: the first hexadecimal digit of a code gives the width of the value. */
    private static AmqpValue read(ByteBuffer in, int code, int depth) {
        if (depth > MOST_DEPTH) {
            throw new IllegalArgumentException("AMQP values are nested too deep");
        }
        if (code == 0) {
            long descriptor = read(in, in.get() & 0xff, depth + 1).number(-1);
            return new AmqpValue(descriptor, read(in, in.get() & 0xff, depth + 1).content);
        }
        int sizeBytes = switch (code >> 4) {
            case 0x4 -> 0;
            case 0x5, 0x6, 0x7, 0x8, 0x9 -> 1 << ((code >> 4) - 0x5);
            case 0xa, 0xc, 0xe -> in.get() & 0xff;
            case 0xb, 0xd, 0xf -> in.getInt();
            default -> throw new IllegalArgumentException("unknown AMQP type " + code);
        };
        return new AmqpValue(-1, content(Frames.take(in, sizeBytes), code, depth));
    }

    private static @Nullable Object content(ByteBuffer in, int code, int depth) {
        return switch (code) {
            case 0x41, 0x42 -> (Object) (code == 0x41);
            case 0x56 -> in.get() != 0;
            case 0x43, 0x44 -> 0L;
            case 0x50, 0x51, 0x52, 0x53 -> Byte.toUnsignedLong(in.get());
            case 0x60 -> (long) in.getChar();
            case 0x70 -> Integer.toUnsignedLong(in.getInt());
            case 0x80 -> in.getLong();
            case 0xa0, 0xb0 -> in;
            case 0xa1, 0xa3, 0xb1, 0xb3 -> Frames.text(in, in.remaining());
            case 0xc0, 0xc1, 0xe0 -> elements(in, in.get() & 0xff, code == 0xe0, depth);
            case 0xd0, 0xd1, 0xf0 -> elements(in, in.getInt(), code == 0xf0, depth);
            default -> null;
        };
    }

    /** The elements of an array share one code. The relay needs no array of described values. */
    private static List<AmqpValue> elements(ByteBuffer in, int count, boolean isArray, int depth) {
        List<AmqpValue> elements = new ArrayList<>();
        int shared = isArray && count > 0 ? in.get() & 0xff : 0;
        while (elements.size() < Math.min(count, MOST_ELEMENTS) && (!isArray || shared != 0)) {
            elements.add(read(in, isArray ? shared : in.get() & 0xff, depth + 1));
        }
        return elements;
    }

    AmqpValue field(int index) {
        return content instanceof List<?> fields && index < fields.size() ? (AmqpValue) fields.get(index) : NULL;
    }

    /** {@return the value of a key in this map} */
    AmqpValue entry(String key) {
        int index = content instanceof List<?> fields ? fields.indexOf(new AmqpValue(-1, key)) : -1;
        return index < 0 ? NULL : field(index + 1);
    }

    /** {@return whether this value is the symbol, or has it as an element} */
    boolean has(String symbol) {
        return symbol.equals(content)
                || (content instanceof List<?> elements && elements.contains(new AmqpValue(-1, symbol)));
    }

    boolean flag() {
        return Boolean.TRUE.equals(content);
    }

    long number(long fallback) {
        return content instanceof Long number ? number : fallback;
    }

    String text() {
        return content instanceof String text ? text : "";
    }
}
