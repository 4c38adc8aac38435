package io.embeddedcluster;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Zone;
import io.embeddedcluster.world.ClusterStateException;
import java.util.Map;

/** A handle to one broker. Only the testkit implements this interface. */
public interface Broker extends ClusterNode {

    /**
     * Returns the zone in which this broker lies now.
     *
     * @throws IllegalStateException if the broker has no rack
     */
    Zone zone();

    /**
     * Shuts the broker down in order, unless it is down, and starts it with other configs. Returns when the running replicas of all partitions
     * are in sync. The broker keeps the new configs at later starts.
     *
     * @param configs the configs to change; all others stay
     * @throws IllegalArgumentException if a config is unknown, not allowed, or must be the same for all brokers; then the broker has not stopped
     * @throws IllegalStateException if the broker is paused
     * @throws ClusterStateException if the replicas are not in sync within 30 seconds
     */
    void restart(Map<String, String> configs);

    /**
     * As {@link #restart}, but starts the broker as another release of Kafka. As in Kafka, the cluster keeps the features and the metadata version
     * of the release with which it has begun. So a broker can go back to that release, but not further.
     *
     * @param kafkaVersion as for {@link ClusterBuilder#kafkaVersion}
     * @throws IllegalArgumentException if the release is unknown, or if Kafka would refuse it in this cluster; then the broker has not stopped
     * @throws UnsupportedOperationException if the engine lacks {@link EngineCapability#UPGRADE}
     */
    void upgrade(String kafkaVersion);
}
