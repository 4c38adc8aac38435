package io.embeddedcluster.internal.engine.admin;

import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.admin.PartitionLeaders.Leadership;
import io.embeddedcluster.internal.engine.kafka.ClusterMetadata;
import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.engine.kafka.ReplicaPosition;
import io.embeddedcluster.internal.engine.kafka.StoredBatch;
import io.embeddedcluster.internal.engine.kafka.Topics;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/**
 * The topics of brokers that are not ours. If the cluster also has topics of other people, only those that the test has created are visible.
 *
 * <p>Threading: any thread but an event loop.
 */
public final class AdminTopics implements Topics {

    private static final Duration CHANGE_LIMIT = Duration.ofSeconds(30);

    /** A broker can need this time to learn of a new topic. If it still does not know the topic then, another client has deleted it. */
    private static final Duration LAG_LIMIT = Duration.ofSeconds(3);

    /** A new leader answers within this time, also on a busy machine. */
    private static final Duration HANDOVER_LIMIT = Duration.ofSeconds(10);

    private static final int NO_LEADER = -1;

    private final Replicas replicas;
    private final BrokerAdmin admin;
    private final PartitionLeaders leaders;
    /** The topics that the test has created. */
    private final Set<String> created = new ConcurrentSkipListSet<>();

    /** The topics that a broker has shown to the test. Another broker that lags must not hide them. */
    private final Set<String> expected = new ConcurrentSkipListSet<>();

    private volatile Consumer<String> beforeDeletion = topicId -> {};

    /** Makes the view of a cluster. */
    public AdminTopics(Replicas replicas, BrokerAdmin admin) {
        this.replicas = replicas;
        this.admin = admin;
        this.leaders = new PartitionLeaders(admin);
    }

    @Override
    public Optional<ClusterMetadata> metadata() {
        DescribeClusterResult cluster = admin.client().describeCluster();
        Optional<Collection<Node>> brokers = admin.ask(cluster.nodes());
        Optional<String> clusterId = admin.ask(cluster.clusterId());
        if (brokers.isEmpty() || clusterId.isEmpty()) {
            return Optional.empty();
        }
        return names().map(names -> new ClusterMetadata(
                clusterId.get(),
                OptionalInt.empty(),
                brokers.get().stream().map(Node::id).collect(Collectors.toCollection(TreeSet::new)),
                topics(names)));
    }

    /** {@return all topics as Kafka describes them; empty if no broker answers} */
    public Optional<Map<String, TopicDescription>> described() {
        return names().map(this::describe);
    }

    /**
     * Returns the high watermark of a partition; empty if its leader does not answer. The controller can give the lead to the preferred replica at any
     * moment, and a new leader does not answer at first. The old leader then still has all records below the answer if it has stayed in sync.
     *
     * @param leader the broker that has led the partition a moment ago
     */
    public Optional<Long> highWatermark(int leader, String topic, int number) {
        TopicPartition partition = new TopicPartition(topic, number);
        Supplier<Optional<Long>> question =
                () -> Optional.ofNullable(leaders.ask(List.of(partition)).get(partition.toString()))
                        .map(Leadership::highWatermark);
        Optional<Long> first = question.get();
        if (first.isPresent() || !replicas.canAnswer(leader)) {
            return first;
        }
        return Polling.ask("the leader of " + partition + " answers", HANDOVER_LIMIT, question, Optional::isPresent)
                .filter(any -> describe(List.of(topic)).values().stream()
                        .anyMatch(known ->
                                ids(known.partitions().get(number).isr()).contains(leader)));
    }

    /** {@return the configs of a topic; empty if no broker answers} */
    public Optional<Config> config(String topic) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return admin.ask(
                admin.client().describeConfigs(List.of(resource)).values().get(resource));
    }

    private Optional<Set<String>> names() {
        if (admin.isClusterShared()) {
            return Optional.of(Set.copyOf(created));
        }
        return askUntilCurrent(
                name -> true,
                () -> admin.ask(admin.client()
                        .listTopics(new ListTopicsOptions().listInternal(true))
                        .names()),
                names -> names.orElse(expected));
    }

    /**
     * Repeats a question while the answer lacks a topic that must exist.
     *
     * @param asked whether the question is about a topic
     * @param topicsIn returns the names of the topics in an answer
     */
    private <T> T askUntilCurrent(Predicate<String> asked, Supplier<T> question, Function<T, Set<String>> topicsIn) {
        T answer = Polling.ask(
                "all brokers know the topics of the test",
                LAG_LIMIT,
                question,
                each -> expected.stream().filter(asked).allMatch(topicsIn.apply(each)::contains));
        expected.removeIf(name -> asked.test(name) && !topicsIn.apply(answer).contains(name));
        return answer;
    }

    /** {@return the partitions of any topic, in order; an empty list if there is no such topic, or if no broker answers} */
    List<ClusterMetadata.Partition> partitions(String topic) {
        return Optional.ofNullable(topics(List.of(topic)).get(topic))
                .map(ClusterMetadata.Topic::partitions)
                .orElse(List.of());
    }

    private SortedMap<String, ClusterMetadata.Topic> topics(Collection<String> names) {
        Map<String, TopicDescription> described = describe(names);
        leaders.ask(described.values().stream().flatMap(this::led).toList());
        SortedMap<String, ClusterMetadata.Topic> topics = new TreeMap<>();
        described.forEach((name, topic) -> topics.put(
                name,
                new ClusterMetadata.Topic(
                        name,
                        topic.partitions().stream()
                                .map(partition -> partition(name, partition))
                                .toList())));
        return topics;
    }

    /** {@return the topics that exist; a topic can be deleted while this asks for it} */
    private Map<String, TopicDescription> describe(Collection<String> names) {
        return askUntilCurrent(names::contains, () -> describeOnce(names), Map::keySet);
    }

    private Map<String, TopicDescription> describeOnce(Collection<String> names) {
        Map<String, TopicDescription> described = new TreeMap<>();
        Map<String, KafkaFuture<TopicDescription>> answers =
                admin.client().describeTopics(names).topicNameValues();
        answers.forEach((name, answer) -> admin.ask(answer).ifPresent(topic -> described.put(name, topic)));
        return described;
    }

    /** {@return the partitions whose leader can answer} */
    private Stream<TopicPartition> led(TopicDescription topic) {
        return topic.partitions().stream()
                .filter(partition -> leader(partition).isPresent()
                        && replicas.canAnswer(leader(partition).getAsInt()))
                .map(partition -> new TopicPartition(topic.name(), partition.partition()));
    }

    /** {@return the node id of the leader} */
    public static OptionalInt leader(TopicPartitionInfo partition) {
        return partition.leader() == null || partition.leader().isEmpty()
                ? OptionalInt.empty()
                : OptionalInt.of(partition.leader().id());
    }

    private ClusterMetadata.Partition partition(String topic, TopicPartitionInfo partition) {
        return new ClusterMetadata.Partition(
                partition.partition(),
                leader(partition),
                leaders.lastEpoch(new TopicPartition(topic, partition.partition())),
                ids(partition.isr()),
                ids(partition.elr()),
                ids(partition.lastKnownElr()),
                ids(partition.replicas()));
    }

    private static List<Integer> ids(@Nullable List<Node> nodes) {
        return nodes == null ? List.of() : nodes.stream().map(Node::id).toList();
    }

    @Override
    public boolean isRegistered(int broker) {
        return replicas.canAnswer(broker)
                && admin.ask(admin.client().describeCluster().nodes())
                        .filter(nodes -> nodes.stream().anyMatch(node -> node.id() == broker))
                        .isPresent();
    }

    @Override
    public boolean isSettled(int broker) {
        return isRegistered(broker);
    }

    /** The controller of a KRaft cluster is a quorum node. */
    @Override
    public boolean isController(int broker) {
        return false;
    }

    @Override
    public SortedMap<Integer, ReplicaPosition> replicas(int broker, String topic) {
        SortedMap<Integer, ReplicaPosition> positions = new TreeMap<>();
        TopicDescription described = describe(List.of(topic)).get(topic);
        if (described == null || !replicas.canAnswer(broker)) {
            return positions;
        }
        Map<String, Leadership> leaderships = leaders.ask(led(described).toList());
        for (TopicPartitionInfo partition : described.partitions()) {
            TopicPartition name = new TopicPartition(topic, partition.partition());
            if (ids(partition.replicas()).contains(broker)) {
                replicas.position(
                                broker,
                                name,
                                leader(partition).orElse(NO_LEADER),
                                Optional.ofNullable(leaderships.get(name.toString())),
                                ids(partition.isr()).contains(broker))
                        .ifPresent(position -> positions.put(partition.partition(), position));
            }
        }
        return positions;
    }

    @Override
    public Optional<List<StoredBatch>> committedRecords(int broker, String topic, int partition, int leaderEpoch) {
        TopicPartition wanted = new TopicPartition(topic, partition);
        return Optional.ofNullable(leaders.ask(List.of(wanted)).get(wanted.toString()))
                .filter(leadership -> leadership.epoch() >= leaderEpoch)
                .map(leadership -> replicas.records(broker, wanted, leadership.highWatermark()))
                .flatMap(batches -> leaders.logStartOffset(wanted).map(start -> StoredBatch.from(start, batches)));
    }

    /** Waits until the controller has admitted so many brokers. */
    public void awaitBrokers(int count) {
        await(
                "all " + count + " brokers are registered",
                () -> admin.ask(admin.client().describeCluster().nodes())
                        .filter(nodes -> nodes.size() == count)
                        .isPresent());
    }

    @Override
    public void create(ClusterPlan.Topic topic) {
        create(List.of(topic));
    }

    /** Creates topics, and returns when each of their partitions has all its replicas in sync. */
    public void create(List<ClusterPlan.Topic> topics) {
        if (topics.isEmpty()) {
            return;
        }
        List<String> names = topics.stream().map(ClusterPlan.Topic::name).toList();
        List<NewTopic> wanted = topics.stream()
                .map(topic -> new NewTopic(topic.name(), topic.partitions(), (short) topic.replicationFactor())
                        .configs(topic.config()))
                .toList();
        CreateTopicsResult result = admin.client().createTopics(wanted);
        try {
            admin.change("create " + names, CHANGE_LIMIT, result.all());
        } finally {
            // A cluster that refuses one topic still creates the others.
            result.values().forEach((name, answer) -> {
                if (answer.isDone() && !answer.isCompletedExceptionally()) {
                    created.add(name);
                }
            });
        }
        await("the topics " + names + " have their leaders", () -> {
            Map<String, TopicDescription> described = describe(names);
            return described.size() == names.size()
                    && described.values().stream()
                            .allMatch(topic ->
                                    led(topic).count() == topic.partitions().size());
        });
        expected.addAll(names);
    }

    @Override
    public void delete(String topic) {
        describe(List.of(topic))
                .values()
                .forEach(known -> beforeDeletion.accept(known.topicId().toString()));
        admin.change(
                "delete topic " + topic,
                CHANGE_LIMIT,
                admin.client().deleteTopics(List.of(topic)).all());
        created.remove(topic);
        expected.remove(topic);
        await("no broker knows " + topic, () -> describe(List.of(topic)).isEmpty());
    }

    /** Passes the id of each topic to this listener before {@link #delete} deletes the topic. */
    public void beforeDeletion(Consumer<String> listener) {
        beforeDeletion = listener;
    }

    /** Deletes the topics that the test has created, and did not delete itself. */
    public void deleteCreated() {
        List.copyOf(created).forEach(this::delete);
    }

    private static void await(String what, BooleanSupplier condition) {
        if (!Polling.await(what, CHANGE_LIMIT, condition)) {
            throw new EngineException("waited " + DurationText.of(CHANGE_LIMIT) + " until " + what + ", in vain");
        }
    }
}
