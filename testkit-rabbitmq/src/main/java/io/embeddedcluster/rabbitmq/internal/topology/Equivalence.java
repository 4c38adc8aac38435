package io.embeddedcluster.rabbitmq.internal.topology;

import io.embeddedcluster.rabbitmq.internal.wire.AmqpException;
import io.embeddedcluster.rabbitmq.internal.wire.FieldValue;
import io.embeddedcluster.rabbitmq.internal.wire.ReplyCode;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import java.util.List;
import java.util.Optional;

/** Compares a declaration with the queue or exchange that exists already. Each method throws RabbitMQ's error for a difference. */
public record Equivalence(Resource resource) {

    /** Compares one property, such as {@code durable}. */
    public void require(String property, Object received, Object current) {
        if (!received.equals(current)) {
            throw differs(property, "'" + received + "'", "'" + current + "'");
        }
    }

    /** Compares the arguments with these names. RabbitMQ does not compare the arguments that it does not know. */
    public void requireArguments(List<String> names, Table received, Table current) {
        for (String name : names) {
            Optional<FieldValue> given = received.get(name);
            Optional<FieldValue> known = current.get(name);
            if (given.isPresent() && known.isPresent()) {
                if (!given.get().isEquivalentTo(known.get())) {
                    throw differs(
                            name,
                            "'" + given.get().shown() + "'",
                            "'" + known.get().shown() + "'");
                }
            } else if (given.isPresent() || known.isPresent()) {
                throw differs(name, withType(given), withType(known));
            }
        }
    }

    private static String withType(Optional<FieldValue> value) {
        return value.map(known -> "the value '" + known.shown() + "' of type '" + known.typeName() + "'")
                .orElse("none");
    }

    private AmqpException differs(String name, String received, String current) {
        return ReplyCode.PRECONDITION_FAILED.because("inequivalent arg '" + name + "' for " + resource + ": received "
                + received + " but current is " + current);
    }
}
