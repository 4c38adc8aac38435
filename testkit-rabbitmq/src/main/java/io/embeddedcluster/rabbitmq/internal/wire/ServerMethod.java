package io.embeddedcluster.rabbitmq.internal.wire;

import java.nio.ByteBuffer;

/** A method that a server sends. */
public sealed interface ServerMethod {

    /** Writes the ids and the fields. */
    void write(FieldWriter out);

    /** The methods whose fields never change. */
    enum Fixed implements ServerMethod {
        CONNECTION_OPEN_OK(10, 41, 1),
        CONNECTION_CLOSE_OK(10, 51, 0),
        CONNECTION_UNBLOCKED(10, 61, 0),
        UPDATE_SECRET_OK(10, 71, 0),
        CHANNEL_OPEN_OK(20, 11, 4),
        CHANNEL_CLOSE_OK(20, 41, 0),
        EXCHANGE_DECLARE_OK(40, 11, 0),
        EXCHANGE_DELETE_OK(40, 21, 0),
        EXCHANGE_BIND_OK(40, 31, 0),
        EXCHANGE_UNBIND_OK(40, 51, 0),
        QUEUE_BIND_OK(50, 21, 0),
        QUEUE_UNBIND_OK(50, 51, 0),
        QOS_OK(60, 11, 0),
        GET_EMPTY(60, 72, 1),
        RECOVER_OK(60, 111, 0),
        CONFIRM_SELECT_OK(85, 11, 0),
        TX_SELECT_OK(90, 11, 0),
        TX_COMMIT_OK(90, 21, 0),
        TX_ROLLBACK_OK(90, 31, 0);

        private final int code;
        private final int reservedBytes;

        Fixed(int classId, int methodId, int reservedBytes) {
            this.code = MethodId.code(classId, methodId);
            this.reservedBytes = reservedBytes;
        }

        @Override
        public void write(FieldWriter out) {
            out.int32(code).raw(ByteBuffer.allocate(reservedBytes));
        }
    }

    /** Greets a client. */
    record Start(Table properties, String mechanisms) implements ServerMethod {
        @Override
        public void write(FieldWriter out) {
            out.int16(10)
                    .int16(10)
                    .octet(0)
                    .octet(9)
                    .table(properties)
                    .longText(mechanisms)
                    .longText("en_US");
        }
    }

    /** Offers the limits of the server. */
    record Tune(int channelMax, int frameMaxBytes, int heartbeatSeconds) implements ServerMethod {
        @Override
        public void write(FieldWriter out) {
            out.int16(10).int16(30).int16(channelMax).int32(frameMaxBytes).int16(heartbeatSeconds);
        }
    }

    /**
     * Closes a connection or a channel because of an error.
     *
     * @param method {@link MethodId#CONNECTION_CLOSE} or {@link MethodId#CHANNEL_CLOSE}
     * @param failedCode the ids of the method that has failed, or 0
     */
    record Close(MethodId method, AmqpException error, int failedCode) implements ServerMethod {
        @Override
        public void write(FieldWriter out) {
            out.int32(method.code())
                    .int16(error.code().number())
                    .shortText(error.text())
                    .int32(failedCode);
        }
    }

    /** The server reads no more from this connection. */
    record Blocked(String reason) implements ServerMethod {
        @Override
        public void write(FieldWriter out) {
            out.int16(10).int16(60).shortText(reason);
        }
    }

    /** The server goes on with its deliveries. */
    record FlowOk() implements ServerMethod {
        @Override
        public void write(FieldWriter out) {
            out.int16(20).int16(21).flag(true);
        }
    }

    /** The ticket for a client of AMQP 0-8. */
    record AccessOk() implements ServerMethod {
        @Override
        public void write(FieldWriter out) {
            out.int16(30).int16(11).int16(1);
        }
    }

    /** A queue exists. */
    record DeclareOk(String queue, int readyCount, int consumerCount) implements ServerMethod {
        @Override
        public void write(FieldWriter out) {
            out.int16(50).int16(11).shortText(queue).int32(readyCount).int32(consumerCount);
        }
    }

    /** A queue has no ready messages any more. */
    record PurgeOk(int messageCount) implements ServerMethod {
        @Override
        public void write(FieldWriter out) {
            out.int16(50).int16(31).int32(messageCount);
        }
    }

    /** A queue no longer exists. */
    record DeleteOk(int messageCount) implements ServerMethod {
        @Override
        public void write(FieldWriter out) {
            out.int16(50).int16(41).int32(messageCount);
        }
    }

    /** A consumer has started. */
    record ConsumeOk(String tag) implements ServerMethod {
        @Override
        public void write(FieldWriter out) {
            out.int16(60).int16(21).shortText(tag);
        }
    }

    /** The server has ended a consumer. */
    record Cancel(String tag) implements ServerMethod {
        @Override
        public void write(FieldWriter out) {
            out.int16(60).int16(30).shortText(tag).flag(true);
        }
    }

    /** A consumer has ended, as its client has asked. */
    record CancelOk(String tag) implements ServerMethod {
        @Override
        public void write(FieldWriter out) {
            out.int16(60).int16(31).shortText(tag);
        }
    }

    /** A mandatory message has reached no queue. */
    record Return(String exchange, String key, Content content) implements WithContent {
        @Override
        public void write(FieldWriter out) {
            out.int16(60)
                    .int16(50)
                    .int16(ReplyCode.NO_ROUTE.number())
                    .shortText(ReplyCode.NO_ROUTE.name())
                    .shortText(exchange)
                    .shortText(key);
        }
    }

    /** A message for a consumer. */
    record Deliver(String consumerTag, long tag, boolean isRedelivered, String exchange, String key, Content content)
            implements WithContent {
        @Override
        public void write(FieldWriter out) {
            out.int16(60)
                    .int16(60)
                    .shortText(consumerTag)
                    .int64(tag)
                    .flag(isRedelivered)
                    .shortText(exchange)
                    .shortText(key);
        }
    }

    /** The message for which a client has asked. */
    record GetOk(long tag, boolean isRedelivered, String exchange, String key, int readyCount, Content content)
            implements WithContent {
        @Override
        public void write(FieldWriter out) {
            out.int16(60)
                    .int16(71)
                    .int64(tag)
                    .flag(isRedelivered)
                    .shortText(exchange)
                    .shortText(key)
                    .int32(readyCount);
        }
    }

    /** Confirms or refuses one message, or all open messages up to this number. */
    record Confirm(boolean isPositive, long number, boolean isMultiple) implements ServerMethod {
        /** RabbitMQ sets the flag {@code requeue} of a nack, which means nothing here. */
        @Override
        public void write(FieldWriter out) {
            out.int32((isPositive ? MethodId.ACK : MethodId.NACK).code())
                    .int64(number)
                    .octet((isMultiple ? 1 : 0) | (isPositive ? 0 : 2));
        }
    }

    /** A method that carries a message. */
    sealed interface WithContent extends ServerMethod {
        /** {@return the message} */
        Content content();
    }
}
