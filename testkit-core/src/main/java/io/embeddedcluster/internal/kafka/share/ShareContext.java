package io.embeddedcluster.internal.kafka.share;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.config.GroupConfig;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.ShareStateClient;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.replication.DelayedOperations;
import io.embeddedcluster.internal.kafka.replication.HostedReplicas;
import io.embeddedcluster.internal.kafka.rules.ShareRules;
import java.util.function.Supplier;

/**
 * The parts of the broker that share-partitions need.
 *
 * @param image returns the newest metadata image
 * @param delayed holds the fetches that wait for records
 * @param states stores the states of records
 */
public record ShareContext(
        Host host,
        BrokerConfig config,
        Supplier<MetadataImage> image,
        HostedReplicas replicas,
        DelayedOperations delayed,
        ShareStateClient states,
        ShareRules rules) {

    /** {@return the present configs of a group} */
    public GroupConfig configOf(String groupId) {
        return new GroupConfig(image.get().configs().group(groupId), config);
    }

    /** {@return how long the members of a group can keep a record} */
    public int lockMillisOf(String groupId) {
        return configOf(groupId).intValue("share.record.lock.duration.ms");
    }
}
