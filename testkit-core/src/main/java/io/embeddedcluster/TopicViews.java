package io.embeddedcluster;

import io.embeddedcluster.internal.engine.ReplicaState;
import io.embeddedcluster.internal.engine.kafka.ClusterMetadata;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.engine.kafka.ReplicaPosition;
import io.embeddedcluster.internal.fault.kafka.KafkaFaults;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Turns the engine's answers about topics into the public types. Threading: any thread but an event loop. */
final class TopicViews {

    private final Cluster cluster;
    private final KafkaEngine engine;

    TopicViews(Cluster cluster, KafkaEngine engine) {
        this.cluster = cluster;
        this.engine = engine;
    }

    /**
     * Returns the current state of the topic; empty if there is no such topic. The metadata comes last, so that it already shows a broker
     * that has crashed in between.
     */
    Optional<TopicView> find(String name) {
        engine.require(EngineCapability.METADATA, "topic " + name);
        Map<Integer, SortedMap<Integer, ReplicaPosition>> positions = positions(name);
        return engine.topics().topic(name).map(topic -> view(topic, positions));
    }

    /** As {@link Cluster#topic}. */
    TopicView one(String name) {
        KafkaFaults.requireBrokers(engine);
        engine.requireOpen(EngineCapability.METADATA, "topic " + name);
        return ifAnswered(name)
                .orElseThrow(
                        () -> cluster.failure("no broker answers, so it is unknown whether there is a topic " + name));
    }

    /**
     * Returns the current state of the topic; empty while no broker answers.
     *
     * @throws IllegalArgumentException if there is no such topic
     */
    Optional<TopicView> ifAnswered(String name) {
        Optional<TopicView> found = find(name);
        String absence = found.isPresent() ? "" : absence(name);
        if (!absence.isEmpty()) {
            throw new IllegalArgumentException(absence + "\n" + cluster.describe());
        }
        return found;
    }

    /** Returns the leader of a partition, or throws an exception that shows why there is none. */
    Broker leaderOf(String topic, int partition) {
        KafkaFaults.requireBrokers(engine);
        engine.requireOpen(EngineCapability.METADATA, "topic " + topic);
        return engine.topics()
                .leader(topic, partition)
                .map(cluster::broker)
                .orElseGet(() -> leaderInView(topic, partition));
    }

    /** The view of the whole topic costs more, but it has the reason why there is no leader. */
    private Broker leaderInView(String topic, int partition) {
        PartitionView view = cluster.topic(topic).partition(partition);
        if (view.leader().isEmpty()) {
            throw cluster.failure("partition " + topic + "-" + partition + " has no leader: isr=" + view.isr() + " elr="
                    + view.elr() + " lastKnownElr=" + view.lastKnownElr() + " leaderEpoch=" + view.leaderEpoch());
        }
        return cluster.broker(view.leader().getAsInt());
    }

    ReplicaState replicaState(String topic, int partition) {
        PartitionView unusedIfItExists = one(topic).partition(partition);
        Supplier<Optional<PartitionView>> led = () -> find(topic)
                .map(view -> view.partition(partition))
                .filter(view -> view.livingLeader().isPresent());
        return new ReplicaState(
                "partition " + topic + "-" + partition,
                () -> led.get()
                        .map(view -> cluster.broker(view.leader().getAsInt()).name()),
                () -> {
                    Map<Integer, Long> ends = new HashMap<>();
                    return () -> led.get()
                            .filter(view -> TopicAwait.hasWhatThereWas(view, ends))
                            .isPresent();
                });
    }

    /** {@return a message that the topic does not exist, with the existing topics; empty if it exists, or if no broker answers} */
    String absence(String name) {
        return engine.topics()
                .metadata()
                .map(known -> known.topics().keySet())
                .filter(names -> !names.contains(name))
                .map(names -> "there is no topic " + name + " (expected: one of " + names + ")")
                .orElse("");
    }

    /** {@return the current state of all topics, sorted by name; as for one topic, the metadata comes last} */
    List<TopicView> all() {
        SortedMap<String, Map<Integer, SortedMap<Integer, ReplicaPosition>>> positions = new TreeMap<>();
        known().keySet().forEach(name -> positions.put(name, positions(name)));
        SortedMap<String, ClusterMetadata.Topic> known = known();
        List<TopicView> all = new ArrayList<>();
        positions.forEach(
                (name, each) -> Optional.ofNullable(known.get(name)).ifPresent(topic -> all.add(view(topic, each))));
        return all;
    }

    private SortedMap<String, ClusterMetadata.Topic> known() {
        return engine.topics().metadata().orElse(ClusterMetadata.EMPTY).topics();
    }

    /** {@return the positions of the topic's replicas, by the node id of the broker and the partition} */
    private Map<Integer, SortedMap<Integer, ReplicaPosition>> positions(String topic) {
        return cluster.brokers().stream()
                .collect(Collectors.toMap(Broker::id, broker -> engine.topics().replicas(broker.id(), topic)));
    }

    private TopicView view(ClusterMetadata.Topic topic, Map<Integer, SortedMap<Integer, ReplicaPosition>> positions) {
        return new TopicView(
                topic.name(),
                topic.partitions().stream()
                        .map(partition -> view(partition, positions))
                        .toList());
    }

    private PartitionView view(
            ClusterMetadata.Partition partition, Map<Integer, SortedMap<Integer, ReplicaPosition>> positions) {
        return new PartitionView(
                partition.number(),
                partition.leader(),
                partition.leaderEpoch(),
                partition.isr(),
                partition.elr(),
                partition.lastKnownElr(),
                partition.replicas().stream()
                        .map(broker -> replica(
                                broker,
                                Optional.ofNullable(positions.get(broker)).map(each -> each.get(partition.number()))))
                        .toList());
    }

    private ReplicaView replica(int broker, Optional<ReplicaPosition> position) {
        return new ReplicaView(
                broker,
                cluster.brokers().stream().anyMatch(each -> each.id() == broker && each.isRunning()),
                position.map(ReplicaPosition::logEndOffset).orElse(-1L),
                position.map(ReplicaPosition::highWatermark).orElse(-1L),
                position.map(ReplicaPosition::leads).orElse(OptionalInt.empty()));
    }

    KafkaEngine engine() {
        return engine;
    }
}
