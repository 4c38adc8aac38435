package io.embeddedcluster.rabbitmq.internal.wire;

import java.nio.ByteBuffer;

/** A method of a client, with the fields that RabbitMQ looks at. {@link MethodReader} reads it. */
public sealed interface ClientMethod {

    /** {@return which method this is} */
    MethodId id();

    /** {@return the ids that an error names} */
    default int code() {
        return id().code();
    }

    /** {@return whether the client wants no answer} */
    default boolean isNoWait() {
        return false;
    }

    /** A method whose fields do not matter. */
    record Plain(MethodId id) implements ClientMethod {}

    /** A method that RabbitMQ knows, but does not serve. */
    record Other(int code) implements ClientMethod {
        @Override
        public MethodId id() {
            return MethodId.OTHER;
        }
    }

    /** The login of a client. */
    record StartOk(Table properties, String mechanism, ByteBuffer response) implements ClientMethod {
        @Override
        public MethodId id() {
            return MethodId.CONNECTION_START_OK;
        }
    }

    /** The limits that the client chooses; 0 is no limit. */
    record TuneOk(int channelMax, long frameMaxBytes, int heartbeatSeconds) implements ClientMethod {
        @Override
        public MethodId id() {
            return MethodId.CONNECTION_TUNE_OK;
        }
    }

    /** Selects the virtual host. */
    record Open(String virtualHost) implements ClientMethod {
        @Override
        public MethodId id() {
            return MethodId.CONNECTION_OPEN;
        }
    }

    /** Asks the server to stop or to resume its deliveries. */
    record Flow(boolean isActive) implements ClientMethod {
        @Override
        public MethodId id() {
            return MethodId.CHANNEL_FLOW;
        }
    }

    /** Creates an exchange, or checks that it exists. */
    record DeclareExchange(
            String exchange,
            String type,
            boolean isPassive,
            boolean isDurable,
            boolean isAutoDelete,
            boolean isInternal,
            boolean isNoWait,
            Table arguments)
            implements ClientMethod {
        @Override
        public MethodId id() {
            return MethodId.EXCHANGE_DECLARE;
        }
    }

    /** Deletes an exchange. */
    record DeleteExchange(String exchange, boolean ifUnused, boolean isNoWait) implements ClientMethod {
        @Override
        public MethodId id() {
            return MethodId.EXCHANGE_DELETE;
        }
    }

    /** Adds or removes the binding of a queue or an exchange. */
    record Bind(MethodId id, String destination, String source, String key, boolean isNoWait, Table arguments)
            implements ClientMethod {
        /** {@return whether the destination is a queue} */
        public boolean isOfQueue() {
            return id == MethodId.QUEUE_BIND || id == MethodId.QUEUE_UNBIND;
        }
        /** {@return whether the method adds the binding} */
        public boolean adds() {
            return id == MethodId.QUEUE_BIND || id == MethodId.EXCHANGE_BIND;
        }
    }

    /** Creates a queue, or checks that it exists. */
    record DeclareQueue(
            String queue,
            boolean isPassive,
            boolean isDurable,
            boolean isExclusive,
            boolean isAutoDelete,
            boolean isNoWait,
            Table arguments)
            implements ClientMethod {
        @Override
        public MethodId id() {
            return MethodId.QUEUE_DECLARE;
        }
    }

    /** Removes the ready messages of a queue. */
    record PurgeQueue(String queue, boolean isNoWait) implements ClientMethod {
        @Override
        public MethodId id() {
            return MethodId.QUEUE_PURGE;
        }
    }

    /** Deletes a queue. */
    record DeleteQueue(String queue, boolean ifUnused, boolean ifEmpty, boolean isNoWait) implements ClientMethod {
        @Override
        public MethodId id() {
            return MethodId.QUEUE_DELETE;
        }
    }

    /** Limits the unacknowledged messages of each later consumer, or of the whole channel. */
    record Qos(long prefetchBytes, int prefetchCount, boolean isGlobal) implements ClientMethod {
        @Override
        public MethodId id() {
            return MethodId.QOS;
        }
    }

    /** Starts a consumer. */
    record Consume(String queue, String tag, boolean isNoAck, boolean isExclusive, boolean isNoWait, Table arguments)
            implements ClientMethod {
        @Override
        public MethodId id() {
            return MethodId.CONSUME;
        }
    }

    /** Ends a consumer. */
    record Cancel(String tag, boolean isNoWait) implements ClientMethod {
        @Override
        public MethodId id() {
            return MethodId.CANCEL;
        }
    }

    /** Publishes the content that follows. */
    record Publish(String exchange, String key, boolean isMandatory, boolean isImmediate) implements ClientMethod {
        @Override
        public MethodId id() {
            return MethodId.PUBLISH;
        }
    }

    /** Asks for one message. */
    record Get(String queue, boolean isNoAck) implements ClientMethod {
        @Override
        public MethodId id() {
            return MethodId.GET;
        }
    }

    /** Acknowledges or rejects deliveries. */
    record Settle(MethodId id, long tag, boolean isMultiple, boolean requeues) implements ClientMethod {}

    /** Gives all unacknowledged messages of the channel back. */
    record Recover(MethodId id, boolean requeues) implements ClientMethod {
        @Override
        public boolean isNoWait() {
            return id == MethodId.RECOVER_ASYNC;
        }
    }

    /** Asks for confirms. */
    record SelectConfirms(boolean isNoWait) implements ClientMethod {
        @Override
        public MethodId id() {
            return MethodId.CONFIRM_SELECT;
        }
    }
}
