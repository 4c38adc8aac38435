package io.embeddedcluster.internal.kafka.handler.metadata;

import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import java.util.List;
import java.util.stream.Stream;

/**
 * A feature whose level all brokers of a cluster must share. Here each feature is a config with the same name, and all brokers have the
 * same version.
 *
 * @param name Kafka's name of the feature
 * @param highest the highest supported level
 * @param level the present level; 0 if the feature is off
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-584%3A+Versioning+scheme+for+features KIP-584
 */
record BrokerFeature(String name, short highest, short level) {

    static List<BrokerFeature> all(BrokerConfig config) {
        return Stream.of(
                        of("eligible.leader.replicas.version", 1, config),
                        // Level 2 adds dead-letter queues.
                        of("share.version", config.release().highestShareVersion(), config),
                        of("streams.version", config.release().highestStreamsVersion(), config),
                        // Since level 2, a producer gets a new epoch after each transaction (KIP-890).
                        of("transaction.version", 2, config))
                .filter(feature -> feature.highest > 0)
                .toList();
    }

    private static BrokerFeature of(String name, int highest, BrokerConfig config) {
        return new BrokerFeature(name, (short) highest, (short) config.intValue(name));
    }
}
