package io.embeddedcluster.internal.kafka.handler.metadata;

import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.config.KafkaRelease;
import java.util.List;
import java.util.stream.Stream;

/**
 * A feature whose level all brokers of a cluster must share. Here most features are configs with the same name, and the release
 * decides the others.
 *
 * @param name Kafka's name of the feature
 * @param lowest the lowest supported level; 0 if the feature may be off
 * @param highest the highest supported level
 * @param level the present level; 0 if the feature is off
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-584%3A+Versioning+scheme+for+features KIP-584
 */
record BrokerFeature(String name, short lowest, short highest, short level) {

    /** Kafka 3.3, the first release whose KRaft was ready for production. */
    private static final short LOWEST_METADATA_VERSION = 7;

    static List<BrokerFeature> all(BrokerConfig config) {
        KafkaRelease release = config.release();
        return Stream.of(
                        new BrokerFeature(
                                "metadata.version",
                                LOWEST_METADATA_VERSION,
                                (short) release.highestMetadataVersion(),
                                (short) release.metadataVersion()),
                        // At level 0, the voters are fixed.
                        of("kraft.version", 1, 0),
                        of("group.version", 1, release.groupVersion()),
                        of("eligible.leader.replicas.version", 1, config),
                        // Level 2 adds dead-letter queues.
                        of("share.version", release.highestShareVersion(), config),
                        of("streams.version", release.highestStreamsVersion(), config),
                        // Since level 2, a producer gets a new epoch after each transaction (KIP-890).
                        of("transaction.version", 2, config))
                .filter(feature -> feature.highest > 0)
                .toList();
    }

    private static BrokerFeature of(String name, int highest, BrokerConfig config) {
        return of(name, highest, config.intValue(name));
    }

    private static BrokerFeature of(String name, int highest, int level) {
        return new BrokerFeature(name, (short) 0, (short) highest, (short) level);
    }
}
