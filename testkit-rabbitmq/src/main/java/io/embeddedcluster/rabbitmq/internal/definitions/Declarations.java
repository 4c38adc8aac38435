package io.embeddedcluster.rabbitmq.internal.definitions;

import io.embeddedcluster.rabbitmq.internal.cluster.RabbitConfig;
import io.embeddedcluster.rabbitmq.internal.topology.Change;
import io.embeddedcluster.rabbitmq.internal.topology.QueueArguments;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import io.embeddedcluster.rabbitmq.internal.wire.FieldValue;
import io.embeddedcluster.rabbitmq.internal.wire.MethodId;
import io.embeddedcluster.rabbitmq.internal.wire.Table;

/** Reads queues, exchanges and bindings as the methods of AMQP that declare them, and global parameters. */
public final class Declarations {

    private Declarations() {}

    /** {@return the declaration of a queue} A file makes a queue durable by default, and a request does not. */
    public static ClientMethod.DeclareQueue queue(Fields fields, boolean isDurableByDefault) {
        Table arguments = fields.table("arguments");
        requireNoStream(fields.text("type", ""));
        requireNoStream(arguments.text(QueueArguments.TYPE).orElse(""));
        if (fields.text("name").isEmpty()) {
            throw fields.wrong("name", "not empty");
        }
        return new ClientMethod.DeclareQueue(
                fields.shortText("name"),
                false,
                fields.flag("durable", isDurableByDefault),
                fields.flag("exclusive", false),
                fields.flag("auto_delete", false),
                false,
                arguments);
    }

    static boolean isStream(String queueType) {
        return queueType.equals("stream") || queueType.equals("rabbit_stream_queue");
    }

    static void requireNoStream(String queueType) {
        if (isStream(queueType)) {
            throw InvalidInputException.lacking("streams (expected: the queue type classic or quorum)");
        }
    }

    /** {@return the declaration of an exchange} A file makes an exchange durable by default, and a request does not. */
    public static ClientMethod.DeclareExchange exchange(Fields fields, boolean isDurableByDefault) {
        return new ClientMethod.DeclareExchange(
                fields.shortText("name"),
                fields.text("type", "direct"),
                false,
                fields.flag("durable", isDurableByDefault),
                fields.flag("auto_delete", false),
                fields.flag("internal", false),
                false,
                fields.table("arguments"));
    }

    /** {@return the method that adds a binding} */
    public static ClientMethod.Bind binding(Fields fields) {
        MethodId method = switch (fields.text("destination_type")) {
            case "queue" -> MethodId.QUEUE_BIND;
            case "exchange" -> MethodId.EXCHANGE_BIND;
            default -> throw fields.wrong("destination_type", "queue or exchange");
        };
        return new ClientMethod.Bind(
                method,
                fields.shortText("destination"),
                fields.shortText("source"),
                Json.requireShort("routing_key", fields.text("routing_key", "")),
                false,
                fields.table("arguments"));
    }

    /** {@return the change that sets a global parameter} */
    public static Change globalParameter(Fields fields) {
        String name = fields.shortText("name");
        return new Change.SetGlobalParameter(
                name,
                name.equals(RabbitConfig.CLUSTER_NAME) ? FieldValue.of(fields.text("value")) : fields.value("value"));
    }
}
