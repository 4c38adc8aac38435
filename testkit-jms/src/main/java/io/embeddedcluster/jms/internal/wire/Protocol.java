package io.embeddedcluster.jms.internal.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * What the relay must know of a protocol, for one connection. Each method gets a buffer that begins at 0, and may move its position. If the bytes are
 * malformed, it throws an exception that {@link Frames#read} names.
 */
interface Protocol {

    /** Both brokers choose the protocol by this many first bytes of the client. */
    int GREETING_BYTES = 8;

    /** {@return the protocol of a client that begins with these bytes} */
    static Protocol of(ByteBuffer greeting) {
        String text = StandardCharsets.ISO_8859_1
                .decode(greeting.slice(0, GREETING_BYTES))
                .toString();
        throw new IllegalArgumentException("unknown protocol " + text);
    }

    /** {@return the size of the frame with which the waiting bytes begin, or 0 if more bytes must come to tell} */
    long frameBytes(ByteBuffer waiting, boolean isOfClient);

    /** {@return the request that a frame of the client completes, or null} */
    @Nullable
    Request request(ByteBuffer frame);

    /**
     * Returns frames for the broker that change nothing, and whose answer shows that the broker has served the last request, which wants no answer. Returns null
     * if the connection permits no such frames.
     */
    @Nullable
    ByteBuffer probe(Request request);

    /** {@return the meaning of a frame of the broker} */
    Reply reply(ByteBuffer frame);

    /** {@return frames for the broker that end the probe whose answer has just come, or null if there are none} */
    default @Nullable ByteBuffer endOfProbe() {
        return null;
    }

    /** {@return the name that the client has given itself, or an empty string} */
    String clientId();
}
