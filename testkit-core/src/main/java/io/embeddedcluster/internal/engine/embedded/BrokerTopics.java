package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.engine.kafka.ClusterMetadata;
import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.engine.kafka.ReplicaPosition;
import io.embeddedcluster.internal.engine.kafka.StoredBatch;
import io.embeddedcluster.internal.engine.kafka.Topics;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.replication.ReplicaStatus;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The metadata, replicas and records of our brokers. Threading: any thread but an event loop. */
final class BrokerTopics implements Topics {

    private static final BrokerRules RULES = new BrokerRules();

    private final EmbeddedNodes running;
    private final BrokerLogs logs;

    BrokerTopics(EmbeddedNodes running) {
        this.running = running;
        this.logs = new BrokerLogs(running);
    }

    @Override
    public Optional<ClusterMetadata> metadata() {
        return running.image().map(BrokerTopics::metadata);
    }

    @Override
    public Optional<ClusterMetadata.Topic> topic(String name) {
        return running.image().flatMap(image -> image.topic(name).map(topic -> topic(topic, image)));
    }

    @Override
    public Optional<Integer> leader(String topic, int partition) {
        return running.image()
                .flatMap(image -> image.topic(topic))
                .flatMap(known -> known.partition(partition))
                .filter(PartitionImage::hasLeader)
                .map(PartitionImage::leader);
    }

    private static ClusterMetadata metadata(MetadataImage image) {
        TreeMap<String, ClusterMetadata.Topic> topics = new TreeMap<>();
        image.topics().forEach((name, topic) -> topics.put(name, topic(topic, image)));
        return new ClusterMetadata(
                image.clusterId(),
                image.hasController() ? OptionalInt.of(image.controllerId()) : OptionalInt.empty(),
                new TreeSet<>(image.brokers().keySet()),
                topics);
    }

    private static ClusterMetadata.Topic topic(TopicImage topic, MetadataImage image) {
        return new ClusterMetadata.Topic(
                topic.name(),
                topic.partitions().stream()
                        .map(partition -> partition(partition, image))
                        .toList());
    }

    private static ClusterMetadata.Partition partition(PartitionImage partition, MetadataImage image) {
        return new ClusterMetadata.Partition(
                partition.partition(),
                partition.leader() == PartitionImage.NO_LEADER
                        ? OptionalInt.empty()
                        : OptionalInt.of(partition.leader()),
                partition.leaderEpoch(),
                partition.isr().stream()
                        .filter(broker -> !hasCrashedSince(broker, partition, image))
                        .toList(),
                partition.elr(),
                partition.lastKnownElr(),
                partition.replicas());
    }

    /**
     * Returns whether a broker has crashed since it was in sync. Kafka's controller removes such a broker from the ISR when the broker
     * registers again. Our controller does so a moment later. Until then, the ISR must not show the broker: a test that waits for all
     * replicas to be in sync would go on too early.
     */
    private static boolean hasCrashedSince(int broker, PartitionImage partition, MetadataImage image) {
        return image.broker(broker)
                .filter(registration ->
                        RULES.mayHaveLostRecords(registration.intactSince(), partition.intactWhenInSync(broker)))
                .isPresent();
    }

    @Override
    public boolean isRegistered(int broker) {
        return running.broker(broker)
                .ask("say whether it is registered", program -> program.node().isRegistered())
                .orElse(false);
    }

    @Override
    public boolean isSettled(int broker) {
        return running.broker(broker)
                .ask(
                        "say whether the quorum has answered it",
                        program -> program.node().isSettled())
                .orElse(false);
    }

    @Override
    public boolean isController(int broker) {
        return running.broker(broker)
                .ask(
                        "say whether it is the controller",
                        program -> program.node().isController())
                .orElse(false);
    }

    @Override
    public SortedMap<Integer, ReplicaPosition> replicas(int broker, String topic) {
        SortedMap<Integer, ReplicaPosition> positions = new TreeMap<>();
        running.broker(broker)
                .ask("show its replicas of " + topic, program -> program.node().replicas(topic))
                .orElse(List.of())
                .forEach(replica -> positions.put(replica.topicPartition().partition(), position(replica)));
        return positions;
    }

    private static ReplicaPosition position(ReplicaStatus replica) {
        return new ReplicaPosition(
                replica.logStartOffset(),
                replica.logEndOffset(),
                replica.highWatermark(),
                replica.promisedEnd(),
                replica.isLeader() ? OptionalInt.of(replica.leaderEpoch()) : OptionalInt.empty());
    }

    @Override
    public Optional<List<StoredBatch>> committedRecords(int broker, String topic, int partition, int leaderEpoch) {
        return logs.committedRecords(broker, new TopicPartition(topic, partition), leaderEpoch);
    }

    @Override
    public void create(ClusterPlan.Topic topic) {
        running.createTopic(topic);
    }

    @Override
    public void delete(String topic) {
        new TopicRemoval(running).delete(topic);
    }
}
