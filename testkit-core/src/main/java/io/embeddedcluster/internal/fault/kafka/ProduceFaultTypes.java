package io.embeddedcluster.internal.fault.kafka;

import static io.embeddedcluster.internal.catalog.FaultType.Trait.LEAVES_NO_TRACE;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.SPARES_INPUT;

import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.kafka.Faults;
import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.kafka.ClusterMetadata;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;

/** The faults for the records of a producer, and for the acknowledgements of a share consumer. */
record ProduceFaultTypes(KafkaNodes nodes, KafkaEngine engine, Faults faults) {

    private static final Predicate<String> PRODUCE = FaultType.anyOf("PRODUCE");

    /** A leader that needs no followers for its answer has answered after this time. */
    private static final Duration ANSWER = Duration.ofMillis(100);

    private static final Duration ELECTION_LIMIT = Duration.ofSeconds(10);

    // Reference kafka#faults-by-name: `PRODUCE` | `refuse-records` | the broker answers with an error that the producer
    // does not retry
    static FaultType refusal() {
        return FaultType.before(
                        "refuse-records", 2, "{node} answered with an error that the producer does not retry", PRODUCE)
                .decides(new Verdict.AnswerWithError("UNKNOWN_SERVER_ERROR"))
                .with(LEAVES_NO_TRACE, SPARES_INPUT, FaultType.Trait.SUITS_FIRST_CALL);
    }

    List<FaultType> all() {
        List<FaultType> all = new ArrayList<>(List.of(refusal()));
        if (nodes.brokers().size() > 1
                && engine.capabilities()
                        .containsAll(List.of(NodeCapability.KILL, NodeCapability.RESTART, EngineCapability.METADATA))) {
            all.add(FaultType.before(
                            "lose-leader",
                            2,
                            "{node} was cut off from its followers; it served the request, and died",
                            PRODUCE)
                    .does(this::loseLeader)
                    .with(SPARES_INPUT));
            all.add(FaultType.before(
                            "lose-leader",
                            3,
                            "{node} died, and the new leader did not know the locks of the records",
                            FaultType.anyOf("SHARE_ACKNOWLEDGE"))
                    .decides(new Verdict.Drop())
                    .does(context -> {
                        replace(context);
                        context.node().start();
                    }));
            all.add(FaultType.before(
                            "lose-last-replica",
                            4,
                            "the other brokers went down; {node} served the request alone, and went down too"
                                    + (engine.capabilities().contains(NodeCapability.POWER_LOSS)
                                            ? ", with a loss of power if min.insync.replicas had let it acknowledge the records"
                                            : ""),
                            PRODUCE)
                    .does(this::loseLastReplica)
                    .with(SPARES_INPUT));
        }
        return all;
    }

    private List<ClusterNode> others(FaultContext context) {
        return nodes.brokers().stream()
                .filter(broker -> !broker.equals(context.node()) && broker.isRunning())
                .<ClusterNode>map(broker -> broker)
                .toList();
    }

    private ClusterMetadata metadata() {
        return engine.topics().metadata().orElse(ClusterMetadata.EMPTY);
    }

    // Reference kafka#faults-by-name: `PRODUCE`, `SHARE_ACKNOWLEDGE` | `lose-leader` | the leader of the partition
    // dies. At `PRODUCE`, it dies before its followers have copied the records. At `SHARE_ACKNOWLEDGE`, the new leader
    // does not know which member of the share group had locked the records. The fault needs several brokers
    private void loseLeader(FaultContext context) {
        ClusterNode leader = context.node();
        Fault split = faults.split(Set.of(leader), Set.copyOf(others(context)));
        try (split) {
            context.release();
            context.sleep(ANSWER);
            replace(context);
        }
        leader.start();
    }

    /** Kills the node of the request, and waits until it leads nothing. */
    private void replace(FaultContext context) {
        ClusterNode leader = context.node();
        leader.kill();
        context.await(
                ELECTION_LIMIT,
                () -> metadata().partitions().stream()
                        .noneMatch(partition -> partition.leader().equals(OptionalInt.of(leader.id()))));
    }

    // Reference kafka#faults-by-name: `PRODUCE` | `lose-last-replica` | all other brokers go down, so the leader
    // handles the request alone. Then the testkit kills the leader too. If `min.insync.replicas` lets the leader
    // acknowledge records alone, and each partition has several replicas, the leader also loses its unflushed data, as
    // in a power loss. The fault needs several brokers
    /**
     * The leader loses its power only if each partition has other replicas, and if the topic of the request lets the leader alone acknowledge records. The
     * replicas that left a larger minimum ISR are eligible leader replicas.
     */
    private void loseLastReplica(FaultContext context) {
        ClusterNode leader = context.node();
        List<ClusterNode> others = others(context);
        others.forEach(ClusterNode::kill);
        context.await(
                ELECTION_LIMIT,
                () -> metadata().partitions().stream()
                        .filter(partition -> partition.isr().contains(leader.id()))
                        .allMatch(partition -> partition.isr().size() == 1));
        boolean isAlone = metadata().topics().values().stream()
                .filter(topic -> context.request().named("topic").contains(topic.name()))
                .flatMap(topic -> topic.partitions().stream())
                .allMatch(partition -> partition.elr().isEmpty());
        boolean hasCopies = metadata().partitions().stream()
                .allMatch(partition -> partition.replicas().size() > 1);
        context.release();
        context.sleep(ANSWER);
        if (isAlone && hasCopies && engine.capabilities().contains(NodeCapability.POWER_LOSS)) {
            leader.powerLoss();
        } else {
            leader.kill();
        }
        leader.start();
        others.forEach(ClusterNode::start);
    }
}
