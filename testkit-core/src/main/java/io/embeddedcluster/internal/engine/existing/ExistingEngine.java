package io.embeddedcluster.internal.engine.existing;

import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.admin.AdminEngine;
import io.embeddedcluster.internal.engine.admin.BrokerAdmin;
import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.engine.kafka.CoordinatorFaults;
import io.embeddedcluster.internal.engine.kafka.Ensemble;
import io.embeddedcluster.internal.engine.kafka.QuorumNodeControl;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;

/** The engine for a cluster that runs already. It has no nodes of its own. Threading: any thread but an event loop. */
final class ExistingEngine extends AdminEngine {

    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(10);

    private final Map<String, String> settings;
    private final List<NodeControl> brokers;
    private final Map<String, String> racks;

    private ExistingEngine(LiveNodes none, Map<String, String> settings, BrokerAdmin admin, Collection<Node> nodes) {
        super(none, admin, new ClientReplicas(settings));
        this.settings = settings;
        this.brokers = nodes.stream()
                .sorted(Comparator.comparingInt(Node::id))
                .<NodeControl>map(node -> new ExistingBroker(node.id(), node.host() + ":" + node.port()))
                .toList();
        this.racks = nodes.stream()
                .filter(Node::hasRack)
                .collect(Collectors.toUnmodifiableMap(node -> "broker-" + node.id(), Node::rack));
    }

    /**
     * Connects to the cluster, and creates the topics of the plan there.
     *
     * @param settings of a Kafka client
     * @throws EngineException if the cluster does not answer, or refuses the login; the message has the reason
     * @throws IllegalArgumentException if the cluster has fewer brokers than the plan, or refuses a topic
     */
    static ExistingEngine connect(ClusterPlan plan, Map<String, String> settings) {
        BrokerAdmin admin = new BrokerAdmin(new HashMap<>(settings), true);
        try {
            Collection<Node> nodes = nodes(admin, settings, plan.brokers());
            if (nodes.size() < plan.brokers()) {
                throw new IllegalArgumentException("brokers: " + plan.brokers() + ", but the cluster at "
                        + settings.get("bootstrap.servers") + " has " + nodes.size());
            }
            ExistingEngine engine = new ExistingEngine(
                    new LiveNodes(LiveNodes.seedFor(plan.seed())), Map.copyOf(settings), admin, nodes);
            engine.createTopics(plan);
            return engine;
        } catch (RuntimeException | Error problem) {
            admin.close();
            throw problem;
        }
    }

    // Reference kafka#the-engine-existing: The testkit creates the topics of the test on your cluster, and deletes them
    // afterwards. If one of these topics already exists, the test fails. The testkit changes nothing else.
    private void createTopics(ClusterPlan plan) {
        try {
            topics().create(plan.topics());
        } catch (RuntimeException | Error problem) {
            close();
            throw problem;
        }
    }

    /** {@return the brokers that the cluster names; a cluster that has just started may name some of them later} */
    private static Collection<Node> nodes(BrokerAdmin admin, Map<String, String> settings, int expected) {
        return Polling.ask(
                expected + " brokers are registered",
                CONNECT_LIMIT,
                () -> nodes(admin, settings),
                nodes -> nodes.size() >= expected);
    }

    private static Collection<Node> nodes(BrokerAdmin admin, Map<String, String> settings) {
        String where = "the cluster at " + settings.get("bootstrap.servers");
        try {
            return admin.client().describeCluster().nodes().get(CONNECT_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new EngineException(where + " refuses the client: " + e.getCause(), e);
        } catch (TimeoutException e) {
            throw new EngineException(
                    where + " does not answer within " + DurationText.of(CONNECT_LIMIT)
                            + "; check the addresses, and whether the cluster needs TLS or a login",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException("interrupted while connecting to " + where, e);
        }
    }

    @Override
    public String name() {
        return ExistingProvider.NAME;
    }

    @Override
    public Set<Capability> capabilities() {
        return ExistingProvider.CAPABILITIES;
    }

    @Override
    public Map<String, String> clientSettings() {
        return settings;
    }

    @Override
    public Map<String, String> racks() {
        return racks;
    }

    @Override
    public void configure(int broker, Map<String, String> configs) {
        throw lacks(NodeCapability.RESTART);
    }

    @Override
    public List<NodeControl> nodes() {
        return brokers;
    }

    @Override
    public List<NodeControl> brokers() {
        return brokers;
    }

    @Override
    public List<QuorumNodeControl> quorum() {
        return List.of();
    }

    @Override
    public String quorumConnectString() {
        return "";
    }

    @Override
    public Ensemble ensemble() {
        throw lacks(EngineCapability.ZOOKEEPER);
    }

    @Override
    public CoordinatorFaults coordinatorFaults() {
        throw lacks(EngineCapability.COORDINATOR_FAULTS);
    }

    /** Deletes the topics of the test. */
    @Override
    protected void closeNodes() {
        if (!isClosed()) {
            try {
                topics().deleteCreated();
            } finally {
                admin().close();
                super.closeNodes();
            }
        }
    }
}
