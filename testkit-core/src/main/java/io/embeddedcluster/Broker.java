package io.embeddedcluster;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Zone;
import io.embeddedcluster.world.ClusterStateException;
import java.util.Map;

/**
 * A handle to one broker.
 *
 * <p>If a test has added a broker, upgraded it or given it other configs, the broker stays changed for the later tests of the class. With
 * {@code Lifetime.SHARED}, the next class gets a new cluster.
 *
 * <p>Only the testkit implements this interface.
 */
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
     * <p>This method refuses to change these configs:
     *
     * <ul>
     *   <li>the configs that must be the same on all brokers: features such as {@code transaction.version}, and
     *       {@code authorizer.class.name}, {@code sasl.enabled.mechanisms} and {@code ssl.*}
     *   <li>the broker's session timeout, unless the cluster has started with an explicit session timeout
     *   <li>{@code min.insync.replicas} while eligible leader replicas (KIP-966) are on, because Kafka then takes this value from the
     *       cluster's metadata
     * </ul>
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
     * <p>A broker can go to Kafka 4 only if the cluster has started with 3.3 or newer. Our brokers need no migration from ZooKeeper for
     * this step.
     *
     * <p>Kafka's {@code Admin} cannot raise the levels of the features. So a cluster that has started with 3.9 does not gain the group
     * protocol {@code consumer}.
     *
     * @param kafkaVersion as for {@link ClusterBuilder#kafkaVersion}
     * @throws IllegalArgumentException if the release is unknown, or if Kafka would refuse it in this cluster; then the broker has not stopped
     * @throws UnsupportedOperationException if the engine lacks {@link EngineCapability#UPGRADE}
     */
    void upgrade(String kafkaVersion);
}
