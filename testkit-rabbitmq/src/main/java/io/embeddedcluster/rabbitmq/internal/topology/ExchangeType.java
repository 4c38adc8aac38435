package io.embeddedcluster.rabbitmq.internal.topology;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * How an exchange selects the bindings of a message.
 *
 * @spec https://www.rabbitmq.com/docs/exchanges Exchanges
 */
public enum ExchangeType {
    /** The key of the binding equals a routing key. */
    DIRECT,
    /** All bindings. */
    FANOUT,
    /** The key of the binding is a pattern of words. */
    TOPIC,
    /** The arguments of the binding match the headers. */
    HEADERS;

    // Reference rabbitmq#missing-features: The exchange types of plugins are not supported, except `x-delayed-message`.
    /** {@return the type with this name} */
    public static Optional<ExchangeType> of(String word) {
        return Arrays.stream(values()).filter(type -> type.word().equals(word)).findFirst();
    }

    /** {@return the name in a declaration} */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
