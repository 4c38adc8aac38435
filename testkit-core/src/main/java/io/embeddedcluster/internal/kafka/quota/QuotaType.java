package io.embeddedcluster.internal.kafka.quota;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

// Reference kafka#quotas: The brokers enforce `producer_byte_rate`, `consumer_byte_rate`, `request_percentage` and
// `controller_mutation_rate`. You can set them for users and client ids, with Kafka's precedence.
/** The resource that a quota limits. */
public enum QuotaType {
    /** The bytes of Produce requests, per second and broker. */
    PRODUCER_BYTE_RATE,
    /** The bytes of Fetch responses, per second and broker. */
    CONSUMER_BYTE_RATE,
    /** The time that a broker spends on requests, in percent of one thread. */
    REQUEST_PERCENTAGE,
    /** The partitions that are created or deleted, per second. */
    CONTROLLER_MUTATION_RATE;

    static Optional<QuotaType> of(String key) {
        return Stream.of(values()).filter(type -> type.key().equals(key)).findFirst();
    }

    /** {@return the name in Kafka's protocol and tools} */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    boolean countsBytes() {
        return this == PRODUCER_BYTE_RATE || this == CONSUMER_BYTE_RATE;
    }
}
