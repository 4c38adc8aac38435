package io.embeddedcluster.internal.fault.kafka;

import static io.embeddedcluster.internal.hazard.Hazard.Trait.LEAVES_NO_TRACE;
import static io.embeddedcluster.internal.hazard.Hazard.Trait.SPARES_INPUT;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.Faults;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.kafka.ClusterMetadata;
import io.embeddedcluster.internal.engine.kafka.KafkaCapability;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.hazard.Hazard;
import io.embeddedcluster.internal.hazard.Scene;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;

/** The hazards for the records of a producer, and for the acknowledgements of a share consumer. */
record ProduceHazards(KafkaNodes nodes, KafkaEngine engine, Faults faults) {

    private static final Predicate<String> PRODUCE = Hazard.anyOf("PRODUCE");

    /** A leader that needs no followers for its answer has answered after this time. */
    private static final Duration ANSWER = Duration.ofMillis(100);

    private static final Duration ELECTION_LIMIT = Duration.ofSeconds(10);

    List<Hazard> all() {
        List<Hazard> all = new ArrayList<>(List.of(Hazard.before(
                        "refuse-records", 2, "{node} answered with an error that the producer does not retry", PRODUCE)
                .decides(new Verdict.AnswerWithError("UNKNOWN_SERVER_ERROR"))
                .with(LEAVES_NO_TRACE, SPARES_INPUT, Hazard.Trait.SUITS_FIRST_CALL)));
        if (nodes.brokers().size() > 1
                && engine.capabilities()
                        .containsAll(List.of(NodeCapability.KILL, NodeCapability.RESTART, KafkaCapability.METADATA))) {
            all.add(Hazard.before(
                            "lose-leader",
                            2,
                            "{node} was cut off from its followers; it served the request, and died",
                            PRODUCE)
                    .does(this::loseLeader)
                    .with(SPARES_INPUT));
            all.add(Hazard.before(
                            "lose-leader",
                            3,
                            "{node} died, and the new leader did not know the locks of the records",
                            Hazard.anyOf("SHARE_ACKNOWLEDGE"))
                    .decides(new Verdict.Drop())
                    .does(scene -> {
                        replace(scene);
                        scene.node().start();
                    }));
            all.add(Hazard.before(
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

    private List<ClusterNode> others(Scene scene) {
        return nodes.brokers().stream()
                .filter(broker -> !broker.equals(scene.node()) && broker.isRunning())
                .<ClusterNode>map(broker -> broker)
                .toList();
    }

    private ClusterMetadata metadata() {
        return engine.topics().metadata().orElse(ClusterMetadata.EMPTY);
    }

    private void loseLeader(Scene scene) {
        ClusterNode leader = scene.node();
        Fault split = faults.split(Set.of(leader), Set.copyOf(others(scene)));
        try (split) {
            scene.release();
            scene.sleep(ANSWER);
            replace(scene);
        }
        leader.start();
    }

    /** Kills the node of the request, and waits until it leads nothing. */
    private void replace(Scene scene) {
        ClusterNode leader = scene.node();
        leader.kill();
        scene.await(
                ELECTION_LIMIT,
                () -> metadata().partitions().stream()
                        .noneMatch(partition -> partition.leader().equals(OptionalInt.of(leader.id()))));
    }

    /**
     * The leader loses its power only if each partition has other replicas, and if the topic of the request lets the leader alone acknowledge records. The
     * replicas that left a larger minimum ISR are eligible leader replicas.
     */
    private void loseLastReplica(Scene scene) {
        ClusterNode leader = scene.node();
        List<ClusterNode> others = others(scene);
        others.forEach(ClusterNode::kill);
        scene.await(
                ELECTION_LIMIT,
                () -> metadata().partitions().stream()
                        .filter(partition -> partition.isr().contains(leader.id()))
                        .allMatch(partition -> partition.isr().size() == 1));
        boolean isAlone = metadata().topics().values().stream()
                .filter(topic -> scene.request().named("topic").contains(topic.name()))
                .flatMap(topic -> topic.partitions().stream())
                .allMatch(partition -> partition.elr().isEmpty());
        boolean hasCopies = metadata().partitions().stream()
                .allMatch(partition -> partition.replicas().size() > 1);
        scene.release();
        scene.sleep(ANSWER);
        if (isAlone && hasCopies && engine.capabilities().contains(NodeCapability.POWER_LOSS)) {
            leader.powerLoss();
        } else {
            leader.kill();
        }
        leader.start();
        others.forEach(ClusterNode::start);
    }
}
