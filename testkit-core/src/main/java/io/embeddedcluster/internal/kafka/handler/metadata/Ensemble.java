package io.embeddedcluster.internal.kafka.handler.metadata;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.config.BrokerConfigs;
import io.embeddedcluster.internal.zookeeper.client.ServerStatus;
import io.embeddedcluster.internal.zookeeper.client.ZkServerAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The ZooKeeper servers of this cluster, as the broker's configs list them. A server's id is its place in this list, from 10001. The
 * real controllers of the testkit have the same ids.
 */
record Ensemble(Host host, List<ZkServerAddress> servers) {

    /** How long to wait for each server. A paused server does not answer. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** Asks all servers for their status. The result is empty for servers that do not answer. */
    void readStatuses(Consumer<SortedMap<Integer, Optional<ServerStatus>>> callback) {
        SortedMap<Integer, Optional<ServerStatus>> statuses = new TreeMap<>();
        for (int i = 0; i < servers.size(); i++) {
            int id = BrokerConfigs.CONTROLLER_ID_BASE + i + 1;
            ServerStatus.ask(host, servers.get(i), TIMEOUT, status -> {
                statuses.put(id, status);
                if (statuses.size() == servers.size()) {
                    callback.accept(statuses);
                }
            });
        }
    }
}
