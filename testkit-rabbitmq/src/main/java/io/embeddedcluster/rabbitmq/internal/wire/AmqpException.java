package io.embeddedcluster.rabbitmq.internal.wire;

import io.embeddedcluster.internal.config.Limit;
import java.util.Arrays;

/** An error that closes a channel or a connection. AMQP calls this an exception, and it ends the method that has caused it. */
public final class AmqpException extends RuntimeException {

    /**
     * The size of a name, such as the name of a queue, or of a routing key. AMQP allows no more, so the client or the node refuses a
     * longer text.
     */
    @Limit("RabbitMQ")
    public static final int MOST_TEXT_BYTES = 255;

    private static final long serialVersionUID = 1L;
    private static final String ELLIPSIS = "...";

    private final ReplyCode code;
    private final String detail;

    AmqpException(ReplyCode code, String detail) {
        super(code + " - " + detail, null, false, false);
        this.code = code;
        this.detail = detail;
    }

    /** {@return the code} */
    public ReplyCode code() {
        return code;
    }

    /** {@return the text without the name of the code} */
    public String detail() {
        return detail;
    }

    /** {@return the text on the wire, which RabbitMQ cuts to a short string} */
    public String text() {
        // Reference rabbitmq#answers: an error whose text is too long for AMQP, and has non-ASCII characters | 541
        // without a text | the error's own code, with a shortened text
        String text = code + " - " + detail;
        byte[] bytes = Text.bytes(text);
        return bytes.length <= MOST_TEXT_BYTES
                ? text
                : Text.of(Arrays.copyOf(bytes, MOST_TEXT_BYTES - ELLIPSIS.length())) + ELLIPSIS;
    }
}
