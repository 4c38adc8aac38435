package io.embeddedcluster.internal.engine.kafka;

import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.fault.BrokerBug;
import io.embeddedcluster.history.History;
import io.embeddedcluster.history.PushedMetrics;
import io.embeddedcluster.internal.catalog.MessageCounts;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.world.TrustedCertificate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A running cluster of Kafka brokers on an ensemble of quorum nodes, as the user's handles see it.
 *
 * <p>Threading: any thread but an event loop, several at a time.
 */
public interface KafkaEngine extends Engine {

    /** {@return the name that the test has given to the cluster; empty for no name} */
    default String clusterName() {
        return "";
    }

    /** {@return all brokers, sorted by node id, including the brokers that the test has added; each call returns the same controls} */
    List<NodeControl> brokers();

    /**
     * {@return all quorum nodes of this cluster, sorted by node id, including the nodes that the test has added; each call returns the same
     * controls}
     */
    List<QuorumNodeControl> quorum();

    /** {@return the schema registry, if the cluster has one} */
    default Optional<Registry> registry() {
        return Optional.empty();
    }

    /** {@return the settings with which a client reaches the schema registry; empty without a registry} */
    default Map<String, String> registrySettings() {
        return registry()
                .map(registry -> registry.clientSettings(registry.node().address()))
                .orElse(Map.of());
    }

    /** {@return how this cluster shows keys and values} */
    default RecordTexts recordTexts() {
        return RecordTexts.PLAIN;
    }

    /** Gives the schema registry a new topic and an empty memory, after all topics were deleted. */
    default void renewRegistry() {}

    /** {@return whether the cluster has a schema registry, or can get one after a fault was armed} */
    default boolean canHaveRegistry() {
        return false;
    }

    /** {@return the rack of each node that has one; the key is the name of the node} */
    default Map<String, String> racks() {
        return Map.of();
    }

    /**
     * Starts one more broker, and returns when it is registered.
     *
     * @param configs have priority over the configs for all brokers
     * @throws IllegalArgumentException as {@link #configure}
     */
    NodeControl addBroker(Map<String, String> configs);

    /**
     * Changes some configs of a broker from its next start on.
     *
     * @throws IllegalArgumentException if a config is unknown, not allowed, or must be the same for all brokers; then nothing has changed
     */
    void configure(int broker, Map<String, String> configs);

    /**
     * Changes the release of a broker from its next start on; needs {@link EngineCapability#UPGRADE}.
     *
     * @throws IllegalArgumentException if the release is unknown, or cannot join this cluster; then nothing has changed
     */
    void upgrade(int broker, String release);

    /** {@return whether the test has added a broker, or has changed the configs or the release of a broker} */
    default boolean hasChangedBrokers() {
        return false;
    }

    /**
     * Starts one more quorum node, and returns when it serves clients. The node follows the ensemble, but is not a member of it.
     *
     * @throws IllegalStateException if the quorum is outside or is one standalone node, or if the new node does not serve in time
     */
    QuorumNodeControl addQuorumNode();

    /** {@return whether the quorum is outside of this cluster} */
    boolean isQuorumOutside();

    /** {@return the addresses of all quorum nodes or of the outside quorum, as {@code host:port} with commas between them} */
    String quorumConnectString();

    /** {@return the certificate that clients must trust; empty if no node of this cluster accepts TLS} */
    Optional<TrustedCertificate> trustedCertificate();

    /** {@return the settings with which ZooKeeper clients use TLS; none if the quorum nodes accept no TLS} */
    default Map<String, String> zooKeeperSettings() {
        return Map.of();
    }

    /** {@return the settings that Kafka clients need in addition to the addresses of the brokers, such as a login} */
    default Map<String, String> clientSettings() {
        return Map.of();
    }

    /** {@return the users as which clients log in; empty if clients need no login, or if the users are outside of the testkit} */
    default Optional<ClientUsers> users() {
        return Optional.empty();
    }

    /** {@return the listeners of the brokers; the first one has the addresses of {@link #brokers()}} */
    default List<ClientListener> listeners() {
        Map<String, String> settings = clientSettings();
        return List.of(new ClientListener(
                settings.getOrDefault("security.protocol", "PLAINTEXT").toUpperCase(Locale.ROOT),
                brokers().stream().map(NodeControl::address).toList(),
                settings,
                users()));
    }

    /** {@return the ACLs of the users; empty if the brokers check no rights} */
    default Optional<UserAcls> acls() {
        return Optional.empty();
    }

    /** {@return the metadata of the brokers, and the records of topics} */
    Topics topics();

    /** {@return as {@link io.embeddedcluster.internal.catalog.SystemAdapter#messageCounts}} */
    default Map<Place, MessageCounts> messageCounts() {
        return Map.of();
    }

    /** {@return as {@link io.embeddedcluster.internal.catalog.SystemAdapter#values}} */
    default Optional<Map<Place, List<String>>> values() {
        return Optional.of(Map.of());
    }

    /** {@return the faults that change records; empty on real brokers, and while no broker answers} */
    default Optional<RecordFaults> recordFaults() {
        return Optional.empty();
    }

    /** {@return the consumer groups} */
    Groups groups();

    /** {@return the metrics that clients pushed to the running brokers, oldest first} */
    List<PushedMetrics> pushedMetrics();

    /** {@return what clients did; needs {@link EngineCapability#HISTORY}} */
    @Override
    default History history() {
        require(EngineCapability.HISTORY, "a history");
        throw new IllegalStateException("engine " + name() + " has the capability HISTORY, but no history");
    }

    @Override
    default boolean hasHistory() {
        return capabilities().contains(EngineCapability.HISTORY);
    }

    /**
     * Plants a bug in all brokers; needs {@link EngineCapability#PLANTED_BUGS}.
     *
     * @param description for the journal
     */
    InjectedFault plant(BrokerBug bug, String description);

    /**
     * Lets brokers describe the cluster as it is now, until the fault ends; needs {@link EngineCapability#STALE_METADATA}.
     *
     * @param clientIds selects the clients that get the old metadata
     */
    default InjectedFault keepMetadata(Set<String> brokerNames, Predicate<String> clientIds) {
        throw new UnsupportedOperationException("engine " + name() + " cannot keep the metadata of a broker");
    }

    /** {@return the transactions} */
    Transactions transactions();

    /** {@return the state of the quorum nodes, and the sessions of their clients} */
    Ensemble ensemble();

    /** {@return the faults of groups and transactions; needs {@link EngineCapability#COORDINATOR_FAULTS}} */
    CoordinatorFaults coordinatorFaults();
}
