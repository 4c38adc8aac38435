package io.embeddedcluster.rabbitmq.internal.wire;

/** The errors of AMQP that RabbitMQ sends. */
public enum ReplyCode {
    NO_ROUTE(312, false),
    CONNECTION_FORCED(320, true),
    ACCESS_REFUSED(403, false),
    NOT_FOUND(404, false),
    RESOURCE_LOCKED(405, false),
    PRECONDITION_FAILED(406, false),
    FRAME_ERROR(501, true),
    SYNTAX_ERROR(502, true),
    COMMAND_INVALID(503, true),
    CHANNEL_ERROR(504, true),
    UNEXPECTED_FRAME(505, true),
    RESOURCE_ERROR(506, true),
    NOT_ALLOWED(530, true),
    NOT_IMPLEMENTED(540, true),
    INTERNAL_ERROR(541, true);

    private final int number;
    private final boolean closesConnection;

    ReplyCode(int number, boolean closesConnection) {
        this.number = number;
        this.closesConnection = closesConnection;
    }

    /** {@return the code on the wire} */
    public int number() {
        return number;
    }

    /** {@return whether the error closes the connection, and not only the channel} */
    public boolean closesConnection() {
        return closesConnection;
    }

    /** {@return an error with this code} */
    public AmqpException because(String detail) {
        return new AmqpException(this, detail);
    }
}
