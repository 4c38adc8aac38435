package io.embeddedcluster.internal.engine.kafka;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One listener of the brokers at one moment.
 *
 * @param protocol its security protocol, as for Kafka's {@code security.protocol}
 * @param addresses {@code host:port} of each broker, sorted by node id
 * @param settings the settings that Kafka clients need in addition to the addresses
 * @param users the users, with their settings for this listener; empty if the cluster has no users
 */
public record ClientListener(
        String protocol, List<String> addresses, Map<String, String> settings, Optional<ClientUsers> users) {

    /** Copies the addresses and the settings. */
    public ClientListener {
        addresses = List.copyOf(addresses);
        settings = Map.copyOf(settings);
    }
}
