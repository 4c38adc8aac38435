package io.embeddedcluster.dropin.internal.served;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.host.live.HostPort;
import io.embeddedcluster.internal.listener.AdvertisedAddresses;
import io.embeddedcluster.internal.listener.AdvertisedConnection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets the brokers of one cluster name the fixed ports of a test instead of their own ports. A client then finds the next cluster at the same
 * address. Threading: any thread.
 */
public final class AdvertisedPorts {
    private final Cluster cluster;
    private final String host;
    private final Map<Integer, Integer> byOwnPort = new ConcurrentHashMap<>();

    /** @param host which the brokers name together with these ports */
    public AdvertisedPorts(Cluster cluster, String host) {
        this.cluster = cluster;
        this.host = host;
    }

    /** Replaces the address of a broker in the responses of new connections. */
    public void replace(String ownAddress, int port) {
        byOwnPort.put(HostPort.portOf(ownAddress), port);
        // A broker that has joined since the last call has no listener yet.
        Runnable unusedEndsWithCluster = ClusterParts.of(cluster)
                .engine()
                .edges()
                .addListener((node, peer) -> node.startsWith("broker-")
                        ? Optional.of(new AdvertisedConnection(new AdvertisedAddresses(host, byOwnPort, true)))
                        : Optional.empty());
    }
}
