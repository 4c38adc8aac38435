package io.embeddedcluster.jms.internal.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

/**
 * Reads the fields of one packet of Artemis's protocol CORE, in their order.
 *
 * @spec https://github.com/apache/activemq-artemis/blob/main/artemis-core-client/src/main/java/org/apache/activemq/artemis/core/protocol/core/impl/PacketImpl.java the header and the types of packets
 */
final class CorePacket {

    /** The size, the type and the channel. */
    static final int HEAD_BYTES = 13;

    private static final int MULTICAST = 0;
    private static final int LEAST_UTF_CHARS = 9;
    private static final int LEAST_SIMPLE_CHARS = 0xfff;

    /** The type, the durability, the expiry, the timestamp and the priority of a message. */
    private static final int OTHER_HEADER_BYTES = 19;

    /** @param isMarker whether the broker only says that a queue is empty */
    record Message(Destination destination, String id, boolean isMarker) {}

    final int type;
    final long channel;
    private final ByteBuffer in;

    CorePacket(ByteBuffer frame) {
        this.in = frame.position(Integer.BYTES);
        this.type = in.get();
        this.channel = in.getLong();
    }

    CorePacket skip(int countBytes) {
        Frames.take(in, countBytes);
        return this;
    }

    /** Goes on with the last bytes of the packet. */
    CorePacket tail(int countBytes) {
        in.position(in.limit() - countBytes);
        return this;
    }

    boolean flag() {
        return in.get() != 0;
    }

    int int32() {
        return in.getInt();
    }

    long int64() {
        return in.getLong();
    }

    /** {@return the id that joins a request and its response, or -1 if the packet ends before it} */
    long correlation() {
        return in.remaining() < Long.BYTES ? -1 : in.getLong();
    }

    /** Reads a routing type. */
    boolean isTopic() {
        return in.get() == MULTICAST;
    }

    ByteBuffer bytes() {
        return Frames.take(in, in.getInt());
    }

    String simpleText() {
        return StandardCharsets.UTF_16LE.decode(bytes()).toString();
    }

    String optionalSimpleText() {
        return flag() ? simpleText() : "";
    }

    /** A text has one of three encodings, by its length. */
    String text() {
        int chars = in.getInt();
        if (chars < LEAST_UTF_CHARS) {
            return StandardCharsets.UTF_16BE.decode(Frames.take(in, 2 * chars)).toString();
        }
        return chars < LEAST_SIMPLE_CHARS ? Frames.text(in, in.getChar()) : simpleText();
    }

    String optionalText() {
        return flag() ? text() : "";
    }

    /** Reads the id of an XA transaction. */
    Object xid() {
        return List.of(in.getInt(), bytes(), bytes());
    }

    /** Reads a message, whose headers follow its body. */
    Message message() {
        in.position(in.getInt() + Integer.BYTES);
        return headers();
    }

    Message headers() {
        String address = skip(Long.BYTES).optionalSimpleText();
        String id = flag() ? "ID:" + new UUID(in.getLong(), in.getLong()) : "";
        boolean isTopic = false;
        boolean isMarker = false;
        for (int left = skip(OTHER_HEADER_BYTES).flag() ? in.getInt() : 0; left > 0; left--) {
            String name = simpleText();
            ByteBuffer value = Frames.take(in, valueBytes(in.get()));
            isTopic |= name.equals("_AMQ_ROUTING_TYPE") && value.remaining() == 1 && value.get() == MULTICAST;
            isMarker |= name.equals("_hornetq.forced.delivery.seq");
        }
        return new Message(new Destination(isTopic, address), id, isMarker);
    }

    private int valueBytes(int typeOfProperty) {
        return switch (typeOfProperty) {
            case 0 -> 0; // null
            case 2, 3 -> 1; // boolean, byte
            case 5, 11 -> 2; // short, char
            case 6, 8 -> 4; // int, float
            case 7, 9 -> 8; // long, double
            case 4, 10 -> in.getInt(); // bytes, text
            default -> throw new IllegalArgumentException("unknown type of property " + typeOfProperty);
        };
    }
}
