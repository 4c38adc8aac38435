package io.embeddedcluster.internal.catalog;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.host.live.HostPort;
import io.embeddedcluster.internal.host.live.TranslatedPort.Translator;
import io.embeddedcluster.world.RunningCluster;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The addresses, the faults and the state of one cluster. This class suits a system whose servers name no addresses, and keep nothing for a
 * client that has gone. Other systems override some methods.
 *
 * <p>Threading: any thread but an event loop, unless a method says otherwise.
 */
public class SystemAdapter {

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

    /**
     * Returns the settings of an instance's clients.
     *
     * @param ports at which the instance reaches the nodes, by their names
     * @throws UnsupportedOperationException if an instance cannot use these servers
     */
    public Map<String, String> properties(Map<String, Integer> ports) {
        return Map.of(key, addresses(nodes.get(), ports));
    }

    /** {@return the addresses and logins for a client that is no instance, under the keys of the stand-alone programs} */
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

    /** {@return what replaces the addresses in the responses of a node, for one connection; empty if they have no addresses} Threading: any thread. */
    public Optional<Translator> translator(String node, Map<String, Integer> ports) {
        return Optional.empty();
    }

    /** {@return whether the clients use TLS} Then the {@link #translator} works inside the node, and otherwise in the instance. Threading: any thread. */
    public boolean hasTls() {
        return false;
    }

    /** {@return the faults that only this system has, as far as its engine can inject them} Explorations and schedules both read this list. */
    public List<FaultType> faultTypes() {
        return List.of();
    }

    /** {@return whether the nodes are servers} Otherwise they only connect the clients, an instance can listen on a port, and the system names its own faults of connections. */
    public boolean hasServers() {
        return true;
    }

    /** {@return a name for what the servers keep for the sender of a request, such as its session} Threading: any thread. */
    public Optional<String> presence(EdgeRequest request) {
        return Optional.empty();
    }

    /** Ends one {@link #presence} at once, as the servers would do after their timeout. Does nothing if the engine cannot do this. */
    public void expire(EdgeRequest request) {}

    /** Ends the open transactions, and the memberships of all clients with other ids, as the servers would do after their timeouts. */
    public void expireClientsBut(Set<String> clientIds) {}

    /** {@return how many members and sessions the servers know; after a fault, as many must come back} */
    public int population() {
        return 0;
    }

    /** {@return whether the clients have shared out their work} */
    public boolean isCalm() {
        return true;
    }

    /** {@return whether a client library has not caught up with a fault, and waits for a timer of its own} A fault lasts so long. */
    public boolean hasLaggingClient() {
        return false;
    }

    /** {@return the counts of each topic and queue of the application, under a name such as {@code topic orders}; empty if only the requests are known} */
    public Map<String, MessageCounts> messageCounts() {
        return Map.of();
    }

    /**
     * Returns the lasting data of the application: for each place, such as {@code table orders}, its values in any order. The map is empty if the
     * engine cannot look inside. The call changes nothing, never throws, and has a deadline for each wait.
     *
     * @return empty if the data cannot be read now, or has more places than {@link StoredValues} takes
     */
    public Optional<Map<String, List<String>>> values() {
        return Optional.of(Map.of());
    }

    /**
     * Returns whether the servers have lost a message that its sender had not asked them to keep.
     *
     * @param excused one request of each sender that does not count
     */
    public boolean hasLostUnsafeMessage(Collection<EdgeRequest> excused) {
        return false;
    }

    /** {@return why a link lacks some moments or faults, as a part of a sentence} */
    public Optional<String> unreadReason() {
        return Optional.of("its real broker has no kills, failovers or other faults inside")
                .filter(any -> isBehindLink);
    }

    /** {@return what the user must do so that each run begins with the same data, as whole sentences} */
    public Optional<String> adviceOnData() {
        return Optional.empty();
    }

    /** {@return the URL of the database behind a link, if the testkit does not give each run the same data} */
    public Optional<String> unrestoredDatabase() {
        return Optional.empty();
    }

    /** {@return why the application needs real time, as a part of a sentence} */
    public Optional<String> againstSkippedTime() {
        return Optional.of("a real broker behind a link has its own clock").filter(any -> isBehindLink);
    }

    /** {@return how many messages the servers have given up after timers that are much shorter than in production} */
    public long givenUpCount() {
        return 0;
    }

    /** {@return for each topic in which the messages of one key lie in several queues, a part of a sentence that says so} */
    public Map<String, String> scatteredKeys() {
        return Map.of();
    }

    /** {@return what the servers know about the reasons why an application has left work undone or has two leaders, each as a part of a sentence} */
    public List<String> factsForCauses() {
        return List.of();
    }
}
