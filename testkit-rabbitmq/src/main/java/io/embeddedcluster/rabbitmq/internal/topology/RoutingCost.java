package io.embeddedcluster.rabbitmq.internal.topology;

import io.embeddedcluster.rabbitmq.internal.wire.FieldValue;
import io.embeddedcluster.rabbitmq.internal.wire.Table;

/** Estimates the heap that one node needs for an exchange or a binding. */
public final class RoutingCost {

    /** The objects of an exchange or a binding, and its entries in the maps of its virtual host. */
    private static final int ENTRY_BYTES = 600;

    /** A branch of {@link TopicPatterns}, or a value in the arguments. */
    private static final int PART_BYTES = 200;

    /** The topology, the log, the last snapshot, and the next snapshot while its buffer grows. */
    private static final int COPY_COUNT = 6;

    private RoutingCost() {}

    /** {@return the bytes of an exchange, without its bindings} */
    public static long of(Exchange exchange) {
        return ENTRY_BYTES + ofName(exchange.name()) + ofArguments(exchange.arguments());
    }

    /** {@return the bytes of a binding} */
    public static long of(Binding binding) {
        long dotCount = binding.key().chars().filter(each -> each == '.').count();
        return ENTRY_BYTES
                + ofText(binding.source())
                + ofName(binding.destination())
                + ofText(binding.key())
                + (dotCount + 1) * PART_BYTES
                + ofArguments(binding.arguments());
    }

    private static long ofName(Resource name) {
        return ofText(name.virtualHost()) + ofText(name.name());
    }

    private static long ofArguments(Table arguments) {
        return arguments.fields().entrySet().stream()
                .mapToLong(field -> ofText(field.getKey()) + ofValue(field.getValue()))
                .sum();
    }

    private static long ofValue(FieldValue value) {
        return PART_BYTES
                + switch (value) {
                    case Table table -> ofArguments(table);
                    case FieldValue.Array array ->
                        array.values().stream().mapToLong(RoutingCost::ofValue).sum();
                    case FieldValue.Chars chars -> ofText(chars.value());
                    default -> 0;
                };
    }

    private static long ofText(String text) {
        return (long) COPY_COUNT * text.length();
    }
}
