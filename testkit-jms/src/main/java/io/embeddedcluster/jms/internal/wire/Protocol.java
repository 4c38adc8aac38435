package io.embeddedcluster.jms.internal.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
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
        if (text.startsWith(Core.GREETING)) {
            return new Core();
        }
        if (text.startsWith(Amqp.GREETING)) {
            return new Amqp();
        }
        if (text.endsWith(OpenWire.GREETING)) {
            return new OpenWire();
        }
        if (text.startsWith("CONNECT") || text.startsWith("STOMP")) {
            return new Stomp();
        }
        throw new IllegalArgumentException("unknown protocol");
    }

    /** {@return a client id, or an empty string if a client has made it up} */
    static String unlessGenerated(String clientId) {
        return clientId.startsWith("ID:") ? "" : clientId;
    }

    /** {@return the size of the frame with which the waiting bytes begin, or 0 if more bytes must come to tell} */
    long frameBytes(ByteBuffer waiting, boolean isOfClient);

    /** {@return the request that a frame of the client completes, or null} */
    @Nullable
    Request request(ByteBuffer frame);

    /**
     * Returns what the broker gets in place of a request that wants no answer: the request, and a probe. The probe changes nothing, and its answer shows that the
     * broker has served the request. Returns nothing if the connection permits no probe.
     */
    List<ByteBuffer> withProbe(Request request, ByteBuffer frame);

    /** {@return the meaning of a frame of the broker} */
    Reply reply(ByteBuffer frame);

    /** {@return frames for the broker that end the probe whose answer has just come} */
    default List<ByteBuffer> endOfProbe() {
        return List.of();
    }

    /** {@return the name that the client has given itself, or an empty string} */
    String clientId();
}
