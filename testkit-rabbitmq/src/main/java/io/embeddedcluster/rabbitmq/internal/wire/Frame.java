package io.embeddedcluster.rabbitmq.internal.wire;

import java.nio.ByteBuffer;

/**
 * One frame of AMQP.
 *
 * @param type one of the constants, or any other number that a client has sent
 */
public record Frame(int type, int channel, ByteBuffer payload) {

    /** The frame has a method. */
    public static final int METHOD = 1;

    /** The frame has the size and the properties of a message. */
    public static final int HEADER = 2;

    /** The frame has a part of the body of a message. */
    public static final int BODY = 3;

    /** The frame shows that its sender is alive. */
    public static final int HEARTBEAT = 8;

    /** The class of the methods that carry messages. */
    public static final int BASIC_CLASS = 60;

    /** The bytes of a frame before its payload. */
    public static final int HEAD_BYTES = 7;

    /** The bytes of a frame beside its payload. */
    public static final int OVERHEAD_BYTES = HEAD_BYTES + 1;

    static final int END = 0xCE;

    /** The bytes of a header before its properties: the class, the weight and the size of the body. */
    private static final int LEAST_HEADER_BYTES = 12;

    /** {@return whether AMQP has frames of this type and size} */
    public boolean isKnown() {
        return switch (type) {
            case METHOD -> payload.remaining() >= Integer.BYTES;
            case HEADER -> payload.remaining() >= LEAST_HEADER_BYTES;
            case HEARTBEAT -> !payload.hasRemaining();
            default -> type == BODY;
        };
    }

    /** {@return the error for a frame that RabbitMQ cannot read} */
    public AmqpException broken(String reason) {
        return ReplyCode.FRAME_ERROR.because(shown() + ": " + reason);
    }

    /** {@return the error for a frame that has come at the wrong time, or on the wrong channel} */
    public AmqpException unexpected() {
        return ReplyCode.UNEXPECTED_FRAME.because(shown());
    }

    private String shown() {
        int shownBytes = 16;
        String octets = payload.remaining() > shownBytes
                ? "first " + shownBytes + " octets = " + Text.erlang(payload.slice(payload.position(), shownBytes))
                : "all octets = " + Text.erlang(payload);
        return "type " + type + ", " + octets;
    }
}
