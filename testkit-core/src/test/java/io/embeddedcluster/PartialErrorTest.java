package io.embeddedcluster;

import static io.embeddedcluster.fault.KafkaError.GROUP_AUTHORIZATION_FAILED;
import static io.embeddedcluster.fault.KafkaError.INVALID_RECORD;
import static io.embeddedcluster.fault.KafkaError.POLICY_VIOLATION;
import static io.embeddedcluster.fault.KafkaError.PREFERRED_LEADER_NOT_AVAILABLE;
import static io.embeddedcluster.fault.KafkaError.TOPIC_AUTHORIZATION_FAILED;
import static io.embeddedcluster.fault.KafkaError.UNKNOWN_LEADER_EPOCH;
import static io.embeddedcluster.fault.KafkaRequest.ADD_PARTITIONS_TO_TXN;
import static io.embeddedcluster.fault.KafkaRequest.ALTER_PARTITION_REASSIGNMENTS;
import static io.embeddedcluster.fault.KafkaRequest.CREATE_PARTITIONS;
import static io.embeddedcluster.fault.KafkaRequest.CREATE_TOPICS;
import static io.embeddedcluster.fault.KafkaRequest.DELETE_RECORDS;
import static io.embeddedcluster.fault.KafkaRequest.DELETE_TOPICS;
import static io.embeddedcluster.fault.KafkaRequest.DESCRIBE_PRODUCERS;
import static io.embeddedcluster.fault.KafkaRequest.DESCRIBE_TOPIC_PARTITIONS;
import static io.embeddedcluster.fault.KafkaRequest.ELECT_LEADERS;
import static io.embeddedcluster.fault.KafkaRequest.FETCH;
import static io.embeddedcluster.fault.KafkaRequest.LIST_OFFSETS;
import static io.embeddedcluster.fault.KafkaRequest.METADATA;
import static io.embeddedcluster.fault.KafkaRequest.OFFSET_COMMIT;
import static io.embeddedcluster.fault.KafkaRequest.OFFSET_DELETE;
import static io.embeddedcluster.fault.KafkaRequest.OFFSET_FETCH;
import static io.embeddedcluster.fault.KafkaRequest.PRODUCE;
import static io.embeddedcluster.fault.KafkaRequest.SHARE_FETCH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.fault.RequestLog;
import io.embeddedcluster.fault.kafka.KafkaRequestFaults;
import io.embeddedcluster.internal.kafka.fixture.RawRequest;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.AddPartitionsToTxnRequest;
import io.embeddedcluster.internal.kafka.wire.message.AddPartitionsToTxnResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.apache.kafka.common.errors.PreferredLeaderNotAvailableException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An error hits only the topic, partition or group that its fault names. */
@Timeout(60)
class PartialErrorTest {

    private static final AtomicInteger NAMES = new AtomicInteger();

    private static Cluster cluster;
    private static Admin admin;

    private final String hit = "hit-" + NAMES.incrementAndGet();
    private final String spared = "spared-" + NAMES.incrementAndGet();
    private final TopicPartition hit0 = new TopicPartition(hit, 0);
    private final TopicPartition hit1 = new TopicPartition(hit, 1);
    private final TopicPartition spared0 = new TopicPartition(spared, 0);

    @BeforeAll
    static void start() {
        cluster = Cluster.builder().brokers(1).quorum(1).start();
        admin = Admin.create(cluster.clientProperties());
    }

    @AfterAll
    static void close() {
        admin.close();
        cluster.close();
    }

    @BeforeEach
    void createTopics() {
        cluster.createTopic(TopicSpec.of(hit, 2, 1));
        cluster.createTopic(TopicSpec.of(spared, 1, 1));
    }

    @AfterEach
    void heal() {
        cluster.faults().heal();
    }

    private static KafkaRequestFaults requests(KafkaRequest request) {
        return cluster.faults().onEveryBroker().request(request);
    }

    /** {@return the simple name of the error, or "ok"} */
    private static String outcome(Future<?> result) {
        Throwable failure = catchThrowable(() -> result.get(20, TimeUnit.SECONDS));
        return failure == null
                ? "ok"
                : Objects.requireNonNullElse(failure.getCause(), failure)
                        .getClass()
                        .getSimpleName();
    }

    private static KafkaProducer<String, String> producer(Map<String, String> more) {
        Properties settings = cluster.clientProperties();
        settings.putAll(Map.of("linger.ms", "30000", "enable.idempotence", "false"));
        settings.putAll(more);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    /** Sends a record to each of the three partitions, all in one request. */
    private List<String> sendToAll(Map<String, String> settings) {
        try (KafkaProducer<String, String> producer = producer(settings)) {
            List<Future<RecordMetadata>> sent = Stream.of(hit0, hit1, spared0)
                    .map(to -> producer.send(new ProducerRecord<>(to.topic(), to.partition(), "key", to.toString())))
                    .toList();
            producer.flush();
            return sent.stream().map(PartialErrorTest::outcome).toList();
        }
    }

    @Test
    void errorOfOneTopicSparesTheOtherTopicsOfTheRequest() {
        RequestLog seen = requests(PRODUCE).record();
        requests(PRODUCE).topic(hit).answer(POLICY_VIOLATION);

        assertThat(sendToAll(Map.of())).containsExactly("PolicyViolationException", "PolicyViolationException", "ok");
        assertThat(seen.requests()).hasSize(1);
        assertThat(cluster.records(hit)).isEmpty();
        assertThat(cluster.records(spared)).hasSize(1);
    }

    @Test
    void eachFaultHitsItsOwnPartOfOneRequest() {
        requests(PRODUCE).partition(hit, 1).answer(INVALID_RECORD);
        requests(PRODUCE).topic(spared).answer(POLICY_VIOLATION);

        assertThat(sendToAll(Map.of())).containsExactly("ok", "InvalidRecordException", "PolicyViolationException");
        assertThat(cluster.records(hit)).extracting(CommittedRecord::partition).containsExactly(0);
    }

    @Test
    void secondFaultOfTheSameTopicWaitsForTheNextRequest() {
        requests(PRODUCE).topic(hit).once().answer(POLICY_VIOLATION);
        requests(PRODUCE).topic(hit).once().answer(INVALID_RECORD);

        assertThat(sendToAll(Map.of())).startsWith("PolicyViolationException");
        assertThat(sendToAll(Map.of())).startsWith("InvalidRecordException");
    }

    @Test
    void producerWithoutAcksLosesOnlyTheNamedRecords() {
        requests(PRODUCE).topic(hit).answer(POLICY_VIOLATION);

        sendToAll(Map.of("acks", "0"));

        cluster.await()
                .until(
                        "the other record is stored",
                        () -> cluster.records(spared).size() == 1);
        assertThat(cluster.records(hit)).isEmpty();
    }

    @Test
    void consumerReadsTheOtherPartitionsOfItsSessionAndCatchesUpAfterTheFault() {
        try (KafkaConsumer<String, String> consumer = consumer()) {
            sendToAll(Map.of());
            assertThat(read(consumer, 3)).hasSize(3);
            Fault fault = requests(FETCH).partition(hit, 1).answer(UNKNOWN_LEADER_EPOCH);
            cluster.await()
                    .until(
                            "the fault fires",
                            () -> consumer.poll(Duration.ofMillis(10)).isEmpty() && fault.timesFired() > 0);

            sendToAll(Map.of());
            assertThat(read(consumer, 2)).containsExactlyInAnyOrder(hit0.toString(), spared0.toString());

            fault.close();
            assertThat(read(consumer, 1)).containsExactly(hit1.toString());
        }
    }

    @Test
    void errorOfAFetchWithoutAChoiceReachesTheApplication() {
        requests(FETCH).answer(TOPIC_AUTHORIZATION_FAILED);
        try (KafkaConsumer<String, String> consumer = consumer()) {
            assertThatThrownBy(() -> read(consumer, 1)).isInstanceOf(TopicAuthorizationException.class);
        }
    }

    private KafkaConsumer<String, String> consumer() {
        Properties settings = cluster.clientProperties();
        settings.putAll(Map.of("auto.offset.reset", "earliest", "fetch.max.wait.ms", "20"));
        KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.assign(List.of(hit0, hit1, spared0));
        return consumer;
    }

    private static List<String> read(KafkaConsumer<String, String> consumer, int count) {
        List<String> values = new ArrayList<>();
        cluster.await().until(count + " records arrive", () -> {
            consumer.poll(Duration.ofMillis(10)).forEach(record -> values.add(record.value()));
            return values.size() >= count;
        });
        return values;
    }

    @Test
    void policyRefusesOneOfTwoNewTopics() {
        requests(CREATE_TOPICS).topic("forbidden").answer(POLICY_VIOLATION);

        var created = admin.createTopics(
                        List.of(new NewTopic("forbidden", 1, (short) 1), new NewTopic("allowed", 1, (short) 1)))
                .values();

        assertThat(outcome(created.get("forbidden"))).isEqualTo("PolicyViolationException");
        assertThat(outcome(created.get("allowed"))).isEqualTo("ok");
        assertThat(cluster.topics())
                .extracting(TopicView::name)
                .contains("allowed")
                .doesNotContain("forbidden");
    }

    @Test
    void adminGetsTheErrorOnlyForTheNamedTopic() {
        Stream.of(DESCRIBE_TOPIC_PARTITIONS, CREATE_PARTITIONS, DELETE_TOPICS)
                .forEach(request -> requests(request).topic(hit).answer(TOPIC_AUTHORIZATION_FAILED));
        List<String> both = List.of(hit, spared);

        assertOnlyFirstFails(admin.describeTopics(both).topicNameValues()::get, hit, spared);
        assertThat(outcome(admin.describeTopics(List.of(hit)).allTopicNames()))
                .isEqualTo("TopicAuthorizationException");
        assertOnlyFirstFails(
                admin.createPartitions(Map.of(hit, NewPartitions.increaseTo(3), spared, NewPartitions.increaseTo(3)))
                        .values()::get,
                hit,
                spared);
        assertOnlyFirstFails(admin.deleteTopics(both).topicNameValues()::get, hit, spared);
    }

    @Test
    void metadataOfOneTopicFailsBesideTheBrokersAndTheOtherTopics() {
        requests(METADATA).topic(hit).answer(TOPIC_AUTHORIZATION_FAILED);
        try (KafkaProducer<String, String> producer = producer(Map.of())) {
            assertThatThrownBy(() -> producer.partitionsFor(hit)).isInstanceOf(TopicAuthorizationException.class);
            assertThat(producer.partitionsFor(spared)).hasSize(1);
        }
    }

    @Test
    void adminGetsTheErrorOnlyForTheNamedPartition() {
        Stream.of(
                        LIST_OFFSETS,
                        DELETE_RECORDS,
                        DESCRIBE_PRODUCERS,
                        ALTER_PARTITION_REASSIGNMENTS,
                        OFFSET_COMMIT,
                        OFFSET_DELETE)
                .forEach(request -> requests(request).partition(hit, 1).answer(TOPIC_AUTHORIZATION_FAILED));

        assertOnlyFirstFails(admin.listOffsets(forBoth(OffsetSpec.latest()))::partitionResult, hit1, hit0);
        assertOnlyFirstFails(
                admin.deleteRecords(forBoth(RecordsToDelete.beforeOffset(0))).lowWatermarks()::get, hit1, hit0);
        assertOnlyFirstFails(admin.describeProducers(List.of(hit0, hit1))::partitionResult, hit1, hit0);
        assertOnlyFirstFails(
                admin.alterPartitionReassignments(forBoth(Optional.of(new NewPartitionReassignment(List.of(1)))))
                        .values()::get,
                hit1,
                hit0);
        assertOnlyFirstFails(
                admin.alterConsumerGroupOffsets(hit, forBoth(new OffsetAndMetadata(0)))::partitionResult, hit1, hit0);
        assertThat(cluster.group(hit).partitions())
                .extracting(GroupView.Partition::partition)
                .containsExactly(0);
        assertOnlyFirstFails(admin.deleteConsumerGroupOffsets(hit, Set.of(hit0, hit1))::partitionResult, hit1, hit0);
    }

    @Test
    void committedOffsetOfOnePartitionCannotBeRead() throws Exception {
        admin.alterConsumerGroupOffsets(hit, forBoth(new OffsetAndMetadata(0)))
                .all()
                .get();
        requests(OFFSET_FETCH).partition(hit, 1).answer(TOPIC_AUTHORIZATION_FAILED);

        var asked = Map.of(hit, new ListConsumerGroupOffsetsSpec().topicPartitions(List.of(hit0, hit1)));

        assertThat(admin.listConsumerGroupOffsets(asked)
                        .partitionsToOffsetAndMetadata()
                        .get())
                .containsOnlyKeys(hit0);
    }

    @ParameterizedTest
    @EnumSource(names = {"FIND_COORDINATOR", "OFFSET_FETCH"})
    void errorOfOneGroupSparesTheOtherGroups(KafkaRequest request) {
        requests(request).group(hit).answer(GROUP_AUTHORIZATION_FAILED);

        var offsets = admin.listConsumerGroupOffsets(
                Map.of(hit, new ListConsumerGroupOffsetsSpec(), spared, new ListConsumerGroupOffsetsSpec()));

        assertThat(outcome(offsets.partitionsToOffsetAndMetadata(hit))).isEqualTo("GroupAuthorizationException");
        assertThat(outcome(offsets.partitionsToOffsetAndMetadata(spared))).isEqualTo("ok");
    }

    @Test
    void electionOfOnePartitionFails() throws Exception {
        requests(ELECT_LEADERS).partition(hit, 1).answer(PREFERRED_LEADER_NOT_AVAILABLE);

        var results = admin.electLeaders(ElectionType.PREFERRED, Set.of(hit0, hit1))
                .partitions()
                .get();

        assertThat(results.get(hit0)).containsInstanceOf(ElectionNotNeededException.class);
        assertThat(results.get(hit1)).containsInstanceOf(PreferredLeaderNotAvailableException.class);
    }

    @Test
    void transactionGetsNoPartitionIfOneIsRefused() throws Exception {
        requests(ADD_PARTITIONS_TO_TXN).partition(hit, 1).answer(TOPIC_AUTHORIZATION_FAILED);
        var request = new AddPartitionsToTxnRequest()
                .v3AndBelowTransactionalId("shop")
                .v3AndBelowTopics(List.of(new AddPartitionsToTxnRequest.AddPartitionsToTxnTopic()
                        .name(hit)
                        .partitions(List.of(0, 1))));

        var response = RawRequest.send(
                cluster.broker(1).address(), ApiKey.ADD_PARTITIONS_TO_TXN, 3, request, AddPartitionsToTxnResponse.TYPE);

        assertThat(response.resultsByTopicV3AndBelow())
                .singleElement()
                .satisfies(topic -> assertThat(topic.resultsByPartition())
                        .extracting(partition ->
                                partition.partitionIndex() + " " + ErrorCode.of(partition.partitionErrorCode()))
                        .containsExactly("0 OPERATION_NOT_ATTEMPTED", "1 TOPIC_AUTHORIZATION_FAILED"));
    }

    @Test
    void errorOfTheGroupHitsTheWholeCommit() {
        requests(OFFSET_COMMIT).partition(hit, 1).answer(GROUP_AUTHORIZATION_FAILED);

        var commit = admin.alterConsumerGroupOffsets(hit, forBoth(new OffsetAndMetadata(0)));

        assertThat(outcome(commit.partitionResult(hit0))).isEqualTo("GroupAuthorizationException");
    }

    private <V> Map<TopicPartition, V> forBoth(V value) {
        return Map.of(hit0, value, hit1, value);
    }

    private static <K> void assertOnlyFirstFails(Function<K, Future<?>> results, K first, K second) {
        assertThat(Stream.of(first, second).map(results).map(PartialErrorTest::outcome))
                .containsExactly("TopicAuthorizationException", "ok");
    }

    @Test
    void choiceThatCannotActIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> requests(METADATA).partition(hit, 0))
                .withMessageContaining("do not name a partition");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> requests(PRODUCE).partition(hit, -1))
                .withMessageContaining("an index from 0");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> requests(SHARE_FETCH).topic(hit).once().answer(TOPIC_AUTHORIZATION_FAILED))
                .withMessageContaining("one topic of SHARE_FETCH");
    }
}
