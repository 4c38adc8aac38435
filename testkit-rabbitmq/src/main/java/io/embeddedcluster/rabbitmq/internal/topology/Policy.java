package io.embeddedcluster.rabbitmq.internal.topology;

import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import java.util.regex.Pattern;

/**
 * Settings for all queues or exchanges whose names match a pattern.
 *
 * @param applyTo {@code all}, {@code exchanges}, {@code queues}, {@code classic_queues}, {@code quorum_queues} or {@code streams}
 * @param definition named as the arguments of a queue, but without {@code x-}
 * @spec https://www.rabbitmq.com/docs/policies Policies
 */
public record Policy(String name, Pattern pattern, String applyTo, int priority, Table definition) {

    boolean appliesTo(QueueDefinition queue) {
        return (applyTo.equals("all")
                        || applyTo.equals("queues")
                        || applyTo.equals(queue.kind().word() + "_queues"))
                && pattern.matcher(queue.name().name()).find();
    }

    boolean appliesTo(Exchange exchange) {
        return (applyTo.equals("all") || applyTo.equals("exchanges"))
                && pattern.matcher(exchange.name().name()).find();
    }

    static Policy read(FieldReader in) {
        return new Policy(in.longText(), Pattern.compile(in.longText()), in.shortText(), in.int32(), in.table());
    }

    void write(FieldWriter out) {
        out.longText(name)
                .longText(pattern.pattern())
                .shortText(applyTo)
                .int32(priority)
                .table(definition);
    }
}
