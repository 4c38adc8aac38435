package io.embeddedcluster.internal.kafka;

import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.login.LoginRules;
import io.embeddedcluster.internal.kafka.metadata.BrokerRegistration;
import io.embeddedcluster.internal.zookeeper.client.ZkServerAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings of one broker.
 *
 * @param nodeId the node id, not negative
 * @param host the name or address that clients and other brokers connect to
 * @param listeners the security protocol of each port of the broker's network, which is also the name of its listener
 * @param rack the rack, or null
 * @param quorum the addresses of the ZooKeeper ensemble
 * @param config the broker's configs
 * @param peers the brokers of the cluster, also those that are stopped, with their racks but without ports
 * @param login how the clients of listeners with SASL must log in
 * @param proposedClusterId the cluster id that the first broker writes
 */
public record BrokerSpec(
        int nodeId,
        String host,
        List<String> listeners,
        @Nullable String rack,
        List<ZkServerAddress> quorum,
        BrokerConfig config,
        List<BrokerRegistration> peers,
        LoginRules login,
        String proposedClusterId) {

    /** Checks the node id, and copies the lists. */
    public BrokerSpec {
        if (nodeId < 0) {
            throw new IllegalArgumentException("node id: " + nodeId + " (expected: 0 or more)");
        }
        listeners = List.copyOf(listeners);
        quorum = List.copyOf(quorum);
        peers = List.copyOf(peers);
    }
}
