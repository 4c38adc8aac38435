package io.embeddedcluster.zeromq.internal.wire;

import io.embeddedcluster.internal.history.RecordText;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a socket says about itself in its handshake.
 *
 * @param type such as {@code PUB}; empty until the socket has named it
 * @param identity empty if the socket has none
 */
record SocketFacts(String type, String identity) {
    static final SocketFacts UNKNOWN = new SocketFacts("", "");

    /** {@return the facts in a command; empty if it has none, or is broken} With PLAIN, a client names them in INITIATE. */
    static Optional<SocketFacts> read(ByteBuffer command) {
        Map<String, String> properties = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        ByteBuffer in = command.slice();
        try {
            if (!Set.of("READY", "INITIATE").contains(text(in, in.get() & 0xff))) {
                return Optional.empty();
            }
            while (in.hasRemaining()) {
                properties.put(text(in, in.get() & 0xff), text(in, in.getInt()));
            }
        } catch (BufferUnderflowException | IndexOutOfBoundsException broken) {
            return Optional.empty();
        }
        return Optional.ofNullable(properties.get("Socket-Type"))
                .map(type -> new SocketFacts(type, properties.getOrDefault("Identity", "")));
    }

    private static String text(ByteBuffer in, int size) {
        String text = RecordText.of(in.slice(in.position(), size));
        in.position(in.position() + size);
        return text;
    }

    /** {@return whether a message of this socket begins or ends a subscription, as in ZMTP 3.0} */
    boolean subscribesWith(List<ByteBuffer> bodies) {
        ByteBuffer first = bodies.get(0);
        return (type.equals("SUB") || type.equals("XSUB"))
                && bodies.size() == 1
                && first.hasRemaining()
                && (first.get(0) & ~1) == 0;
    }

    /** {@return whether this socket begins each message with addresses and an empty frame} */
    boolean usesEnvelopes() {
        return type.equals("REQ") || type.equals("REP");
    }
}
