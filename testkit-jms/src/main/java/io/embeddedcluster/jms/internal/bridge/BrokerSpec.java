package io.embeddedcluster.jms.internal.bridge;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What an adapter must start. The broker listens at a free port of 127.0.0.1, for all its protocols.
 *
 * @param advertisedPort the port of the broker's node, which the broker names to clients and to its partner
 * @param queues the durable queues that exist before the broker serves
 * @param topics the topics that exist before the broker serves
 * @param settings the settings of the broker, by the library's own names; the adapter refuses a name that it does not know
 * @param logins the password of each user; empty if the broker accepts each client
 * @param pair empty unless the broker replicates
 */
public record BrokerSpec(
        String name,
        int advertisedPort,
        List<String> queues,
        List<String> topics,
        Map<String, String> settings,
        Map<String, String> logins,
        Optional<Pair> pair) {

    /** Copies the collections. */
    public BrokerSpec {
        queues = List.copyOf(queues);
        topics = List.copyOf(topics);
        logins = Map.copyOf(logins);
        settings = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
    }

    /**
     * The place of a broker in a replicated pair.
     *
     * @param partnerAdvertisedPort the {@link #advertisedPort} of the other broker
     * @param partnerPort a port of this broker's node, which passes connections on to the other broker over a link
     */
    public record Pair(boolean isPrimary, int partnerAdvertisedPort, int partnerPort, PairLock lock) {}
}
