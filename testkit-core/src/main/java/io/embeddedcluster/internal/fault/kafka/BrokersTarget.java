package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.fault.kafka.Faults;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.kafka.ClusterMetadata;
import io.embeddedcluster.internal.engine.kafka.ClusterMetadata.Partition;
import io.embeddedcluster.internal.engine.kafka.ClusterMetadata.Topic;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.engine.kafka.ReplicaPosition;
import io.embeddedcluster.internal.fault.ActiveFaults;
import io.embeddedcluster.internal.fault.RequestChoice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;

/** Aims the faults of a schedule at brokers and their quorum. */
final class BrokersTarget extends KafkaTarget {

    private static final int MIN_QUORUM_TO_KILL_LEADER = 3;

    private final Faults requests;

    BrokersTarget(KafkaNodes nodes, KafkaEngine engine, ActiveFaults active, KafkaFaults faults) {
        super(nodes, engine, active, faults);
        this.requests = faults;
    }

    @Override
    protected List<? extends ClusterNode> candidates() {
        return nodes.brokers();
    }

    @Override
    protected boolean has(FaultKind kind) {
        return true;
    }

    @Override
    protected List<Capability> needs(FaultKind kind) {
        List<Capability> needed = new ArrayList<>(List.of(EngineCapability.METADATA));
        needed.addAll(super.needs(kind));
        if (kind == FaultKind.KILL_CONTROLLER) {
            needed.add(EngineCapability.CONTROLLER);
        } else if (kind == FaultKind.KILL_QUORUM_LEADER) {
            needed.add(EngineCapability.QUORUM_ROLES);
        }
        return needed;
    }

    @Override
    protected boolean isPossible(FaultKind kind) {
        return switch (kind) {
            case KILL_QUORUM_LEADER -> nodes.quorum().size() >= MIN_QUORUM_TO_KILL_LEADER;
            case POWER_LOSS ->
                metadata().partitions().stream()
                        .allMatch(each -> each.replicas().size() > 1);
            case SLOW_DISK -> !nodes.quorum().isEmpty();
            default -> true;
        };
    }

    @Override
    protected Optional<ClusterNode> aim(FaultKind kind, ClusterNode drawn, RandomGenerator random) {
        return switch (kind) {
            case KILL_LEADER -> {
                List<Partition> partitions = metadata().partitions();
                yield node(
                                nodes.brokers(),
                                partitions.isEmpty()
                                        ? OptionalInt.empty()
                                        : anyOf(partitions, random).leader())
                        .or(() -> Optional.of(drawn));
            }
            case KILL_CONTROLLER -> node(nodes.brokers(), metadata().controller());
            case KILL_QUORUM_LEADER -> quorumLeader();
            case SLOW_DISK -> Optional.of(anyOf(nodes.quorum(), random));
            default -> Optional.of(drawn);
        };
    }

    private ClusterMetadata metadata() {
        return kafka.topics().metadata().orElse(ClusterMetadata.EMPTY);
    }

    @Override
    protected RequestChoice requestsToLose(ClusterNode node) {
        return ((KafkaRequests) requests.on(node).request(KafkaRequest.PRODUCE)).choice();
    }

    /**
     * A broker may need a write of the quorum to answer a client. If the schedule killed each new leader of the ensemble before that write,
     * the client would wait forever. So all brokers must have their answers from the quorum first.
     */
    @Override
    public boolean hasRecovered() {
        kafka.require(EngineCapability.METADATA, "a wait until the brokers have recovered");
        List<Integer> brokers = nodes.brokers().stream().map(ClusterNode::id).toList();
        return super.hasRecovered()
                && brokers.stream()
                        .allMatch(id ->
                                kafka.topics().isSettled(id) && kafka.topics().isRegistered(id))
                && kafka.topics()
                        .metadata()
                        .filter(known -> known.registered().containsAll(brokers))
                        .filter(known -> known.topics().values().stream().allMatch(this::isWhole))
                        .isPresent();
    }

    /** {@return whether each partition has a leader that has taken up its role, and all replicas are in sync} */
    private boolean isWhole(Topic topic) {
        Map<Integer, Map<Integer, ReplicaPosition>> known = new TreeMap<>();
        IntFunction<Map<Integer, ReplicaPosition>> positions =
                broker -> known.computeIfAbsent(broker, _ -> kafka.topics().replicas(broker, topic.name()));
        return topic.partitions().stream()
                .allMatch(partition ->
                        partition.isr().size() == partition.replicas().size() && isLed(partition, positions));
    }

    private static boolean isLed(Partition partition, IntFunction<Map<Integer, ReplicaPosition>> positions) {
        OptionalInt broker = partition.leader();
        return broker.isPresent()
                && Optional.ofNullable(positions.apply(broker.getAsInt()).get(partition.number()))
                        .map(ReplicaPosition::leads)
                        .filter(epoch -> epoch.orElse(-1) >= partition.leaderEpoch())
                        .isPresent();
    }
}
