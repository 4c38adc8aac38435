package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.fault.BrokerBug;
import io.embeddedcluster.fault.DiskFaults;
import io.embeddedcluster.fault.Event;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultTarget;
import io.embeddedcluster.fault.Zone;
import io.embeddedcluster.fault.kafka.Faults;
import io.embeddedcluster.fault.kafka.GroupFaults;
import io.embeddedcluster.fault.kafka.NodeFaults;
import io.embeddedcluster.fault.kafka.Reaction;
import io.embeddedcluster.fault.kafka.TransactionFaults;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.engine.kafka.Registry;
import io.embeddedcluster.internal.fault.ActiveFaults;
import io.embeddedcluster.internal.fault.ChaosTarget;
import io.embeddedcluster.internal.fault.FaultInjector;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Injects faults into a cluster of brokers and quorum nodes. Threading: any thread but an event loop. */
public class KafkaFaults extends FaultInjector implements Faults {

    private final KafkaNodes nodes;
    private final KafkaEngine engine;
    private final ActiveFaults active;

    /** Makes the faults of a running cluster. */
    public KafkaFaults(KafkaNodes nodes, KafkaEngine engine, ActiveFaults active) {
        super(engine, active, nodes::all, (node, topic) -> filesOfTopic(engine, node, topic));
        this.nodes = nodes;
        this.engine = engine;
        this.active = active;
    }

    /** The files of a partition are below its name, as in {@code orders-0/}. */
    private static Predicate<String> filesOfTopic(KafkaEngine engine, String node, String topic) {
        if (engine.brokers().stream().noneMatch(broker -> broker.name().equals(node))) {
            throw new IllegalArgumentException(node + " has no records of topic " + topic + " (expected: a broker)");
        }
        return Pattern.compile(Pattern.quote(topic) + "-[0-9]+/.*").asMatchPredicate();
    }

    @Override
    public List<Zone> zones() {
        return nodes.zones();
    }

    @Override
    public NodeFaults on(FaultTarget node) {
        return new KafkaNodeFaults(engine, active, Set.of(nodeName(node)));
    }

    @Override
    public DiskFaults disk(FaultTarget node) {
        if (nodes.registry().filter(node::equals).isPresent()) {
            throw new IllegalArgumentException(
                    node.name() + " uses no disk (expected: a broker, which stores the topic " + Registry.TOPIC + ")");
        }
        return super.disk(node);
    }

    @Override
    public NodeFaults onEveryBroker() {
        requireBrokers(engine);
        return onNodes(engine.brokers());
    }

    /**
     * Refuses a cluster without brokers.
     *
     * @throws IllegalStateException if the engine has no brokers
     */
    public static void requireBrokers(KafkaEngine engine) {
        if (engine.brokers().isEmpty()) {
            throw new IllegalStateException("the cluster has no brokers, only an ensemble of "
                    + engine.quorum().size());
        }
    }

    @Override
    public NodeFaults onEveryQuorumNode() {
        if (engine.quorum().isEmpty()) {
            throw new IllegalStateException((engine.isQuorumOutside()
                            ? "the quorum " + engine.quorumConnectString() + " is outside of this cluster"
                            : "this cluster shows no quorum nodes")
                    + ", so no faults can be injected into it (expected: quorum nodes of this cluster)");
        }
        return onNodes(engine.quorum());
    }

    private NodeFaults onNodes(List<? extends NodeControl> controls) {
        return new KafkaNodeFaults(
                engine, active, controls.stream().map(NodeControl::name).collect(Collectors.toSet()));
    }

    @Override
    public GroupFaults group(String groupId) {
        requireBrokers(engine);
        return new KafkaGroupFaults(engine, active.beginChain("group " + groupId, "expelAll()"), groupId);
    }

    @Override
    public TransactionFaults transaction(String transactionalId) {
        requireBrokers(engine);
        return new KafkaTransactionFaults(
                engine, active.beginChain("transactional id " + transactionalId, "timeOut()"), transactionalId);
    }

    @Override
    public Reaction when(Event event) {
        return new EventReaction(
                engine,
                active.beginChain("the event " + event, "then(action)"),
                event,
                entry -> new KafkaFaultsAtEvent(nodes, engine, active, entry));
    }

    CoordinatorFaultTypes ofCoordinators() {
        return new CoordinatorFaultTypes(engine, active);
    }

    @Override
    protected SystemAdapter adapter() {
        return new KafkaAdapter(nodes, engine, this);
    }

    @Override
    protected ChaosTarget newTarget() {
        return engine.brokers().isEmpty()
                ? new EnsembleTarget(nodes, engine, active, this)
                : new BrokersTarget(nodes, engine, active, this);
    }

    @Override
    public Fault plant(BrokerBug bug) {
        String description = "planted bug " + Objects.requireNonNull(bug, "bug");
        active.require(EngineCapability.PLANTED_BUGS, description);
        requireBrokers(engine);
        return active.addUnlisted(description, engine.plant(bug, description));
    }
}
