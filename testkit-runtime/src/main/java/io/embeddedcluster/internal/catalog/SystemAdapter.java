package io.embeddedcluster.internal.catalog;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.host.live.HostPort;
import io.embeddedcluster.world.RunningCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Describes one cluster to the runtime. Each interface has the questions of one part of the runtime, and this part sees only its interface.
 * The default answers suit a system whose servers name no addresses, and keep nothing for a client that has gone.
 */
public class SystemAdapter implements ClientAddresses, SystemFaults, ClientRecovery, ServerData, ExplorationLimits {

    private final String key;
    private final SystemTraffic traffic;
    private volatile boolean isBehindLink;
    private final Supplier<? extends List<? extends ClusterNode>> nodes;

    /** @param key under which an instance gets the addresses of the nodes */
    public SystemAdapter(String key, Supplier<? extends List<? extends ClusterNode>> nodes, SystemTraffic traffic) {
        this.key = key;
        this.traffic = traffic;
        this.nodes = nodes;
    }

    /** {@return the meaning of the requests} Threading: any thread. */
    public final SystemTraffic traffic() {
        return traffic;
    }

    /** Notes that the only node is a link to a broker that the testkit can neither stop nor look into. Returns this adapter. */
    public final SystemAdapter behindLink() {
        isBehindLink = true;
        return this;
    }

    @Override
    public Map<String, String> properties(Map<String, Integer> ports) {
        return Map.of(key, addresses(nodes.get(), ports));
    }

    @Override
    public Map<String, String> directProperties(RunningCluster cluster) {
        return properties(ownPorts(cluster));
    }

    /** {@return the port of each node, by its name} */
    protected static Map<String, Integer> ownPorts(RunningCluster cluster) {
        return cluster.nodes().stream()
                .collect(Collectors.toMap(ClusterNode::name, node -> HostPort.portOf(node.address())));
    }

    /** {@return the addresses of some nodes for an instance, with commas between them} */
    protected static String addresses(List<? extends ClusterNode> some, Map<String, Integer> ports) {
        return some.stream().map(node -> "127.0.0.1:" + ports.get(node.name())).collect(Collectors.joining(","));
    }

    /** {@return for the port of each of some nodes, the port at which an instance reaches this node} */
    protected static Map<String, String> otherPorts(List<? extends ClusterNode> some, Map<String, Integer> ports) {
        return some.stream()
                .filter(node -> ports.containsKey(node.name()))
                .collect(Collectors.toMap(
                        node -> node.address().substring(node.address().lastIndexOf(':') + 1),
                        node -> String.valueOf(ports.get(node.name()))));
    }

    @Override
    public Optional<String> unreadReason() {
        return Optional.of("its real broker has no kills, failovers or other faults inside")
                .filter(any -> isBehindLink);
    }

    @Override
    public Optional<String> againstSkippedTime() {
        return Optional.of("a real broker behind a link has its own clock").filter(any -> isBehindLink);
    }
}
