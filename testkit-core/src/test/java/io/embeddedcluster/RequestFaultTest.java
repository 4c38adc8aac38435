package io.embeddedcluster;

import static io.embeddedcluster.fault.KafkaRequest.FETCH;
import static io.embeddedcluster.fault.KafkaRequest.METADATA;
import static io.embeddedcluster.fault.KafkaRequest.OFFSET_COMMIT;
import static io.embeddedcluster.fault.KafkaRequest.PRODUCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.fault.Event;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.KafkaError;
import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.fault.RequestLog;
import io.embeddedcluster.fault.kafka.KafkaRequestFaults;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;

/** Faults that affect single requests of Kafka's clients, or their responses. */
@Timeout(60)
@Tag("versions")
class RequestFaultTest {

    private static final Duration SOON = Duration.ofMillis(300);

    private static Cluster cluster;

    @BeforeAll
    static void start() {
        cluster = Cluster.builder().brokers(1).quorum(1).start();
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    @AfterEach
    void heal() {
        cluster.faults().heal();
    }

    /** Each test has its own topic. */
    private static String topic(TestInfo test) {
        String name = test.getTestMethod().orElseThrow().getName();
        cluster.createTopic(TopicSpec.of(name, 1, 1));
        return name;
    }

    private static KafkaProducer<String, String> producer(Map<String, String> more) {
        Properties properties = new Properties();
        properties.putAll(cluster.clientProperties());
        properties.putAll(more);
        return new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
    }

    /** The producer retries and gives up soon. */
    private static Map<String, String> impatient(Map<String, String> more) {
        Map<String, String> config = new TreeMap<>(more);
        config.put("request.timeout.ms", "300");
        config.put("delivery.timeout.ms", "20000");
        return config;
    }

    private static void send(KafkaProducer<String, String> producer, String topic, String value) throws Exception {
        producer.send(new ProducerRecord<>(topic, value)).get(20, TimeUnit.SECONDS);
    }

    private static List<String> values(String topic) {
        return cluster.records(topic).stream()
                .map(record -> new String(record.value().orElseThrow(), StandardCharsets.UTF_8))
                .toList();
    }

    private static KafkaRequestFaults produceTo(String topic) {
        return cluster.faults().on(cluster.broker(1)).request(PRODUCE).topic(topic);
    }

    @Test
    void aLostAnswerDoublesTheRecordOfAProducerWithoutIdempotence(TestInfo test) throws Exception {
        String topic = topic(test);
        try (Fault lost = produceTo(topic).once().dropResponse();
                KafkaProducer<String, String> producer = producer(impatient(Map.of("enable.idempotence", "false")))) {
            send(producer, topic, "a");

            assertThat(lost.timesFired()).isEqualTo(1);
            // On a busy machine, the producer may retry more than once.
            assertThat(values(topic)).hasSizeGreaterThan(1).containsOnly("a");
        }
    }

    @Test
    void aLostAnswerDoublesNoRecordOfAnIdempotentProducer(TestInfo test) throws Exception {
        String topic = topic(test);
        try (Fault lost = produceTo(topic).once().dropResponse();
                KafkaProducer<String, String> producer = producer(impatient(Map.of()))) {
            send(producer, topic, "a");

            assertThat(lost.timesFired()).isEqualTo(1);
            assertThat(values(topic)).containsExactly("a");
        }
    }

    @Test
    void aConnectionThatIsResetAfterTheRequestIsServedLeavesItsRecord(TestInfo test) throws Exception {
        String topic = topic(test);
        try (Fault reset = produceTo(topic).once().loseAnswer();
                KafkaProducer<String, String> producer =
                        producer(Map.of("retries", "0", "enable.idempotence", "false"))) {
            assertThatThrownBy(() -> send(producer, topic, "a")).hasMessageContaining("Disconnected");

            assertThat(reset.timesFired()).isEqualTo(1);
            assertThat(values(topic)).containsExactly("a");
        }
    }

    @Test
    void aConnectionThatIsResetBeforeLeavesNone(TestInfo test) {
        String topic = topic(test);
        produceTo(topic).once().loseRequest();
        try (KafkaProducer<String, String> producer = producer(Map.of("retries", "0", "enable.idempotence", "false"))) {
            assertThatThrownBy(() -> send(producer, topic, "a")).hasMessageContaining("Disconnected");

            assertThat(values(topic)).isEmpty();
        }
    }

    @Test
    void aLostRequestIsNotServed(TestInfo test) {
        String topic = topic(test);
        produceTo(topic).once().dropRequest();
        try (KafkaProducer<String, String> producer =
                producer(impatient(Map.of("retries", "0", "enable.idempotence", "false")))) {
            assertThatThrownBy(() -> send(producer, topic, "a")).hasRootCauseInstanceOf(TimeoutException.class);

            assertThat(values(topic)).isEmpty();
        }
    }

    @Test
    void aRequestThatComesTwiceIsWrittenTwiceUnlessItIsIdempotent(TestInfo test) throws Exception {
        String topic = topic(test);
        try (Fault twice = produceTo(topic).times(2).deliverTwice();
                KafkaProducer<String, String> idempotent = producer(Map.of());
                KafkaProducer<String, String> other = producer(Map.of("enable.idempotence", "false"))) {
            send(idempotent, topic, "a");
            send(other, topic, "b");

            assertThat(twice.timesFired()).isEqualTo(2);
            assertThat(values(topic)).containsExactly("a", "b", "b");
        }
    }

    @Test
    void anErrorIsForTheTopicAndTheCallsThatAreChosen(TestInfo test) throws Exception {
        String topic = topic(test);
        cluster.createTopic(TopicSpec.of("another", 1, 1));
        try (Fault refusal = produceTo(topic).onCall(2).answer(KafkaError.NOT_ENOUGH_REPLICAS);
                KafkaProducer<String, String> producer =
                        producer(Map.of("retries", "0", "enable.idempotence", "false"))) {
            send(producer, "another", "x");
            send(producer, "another", "y");
            send(producer, topic, "a");
            assertThatThrownBy(() -> send(producer, topic, "b"))
                    .hasRootCauseInstanceOf(NotEnoughReplicasException.class);
            send(producer, topic, "c");

            assertThat(refusal.timesFired()).isEqualTo(1);
            assertThat(values(topic)).containsExactly("a", "c");
        }
    }

    @Test
    void aFaultIsForTheClientThatIsChosen(TestInfo test) throws Exception {
        String topic = topic(test);
        try (Fault late = produceTo(topic).clientId("slow").delayResponse(SOON.dividedBy(2));
                KafkaProducer<String, String> slow = producer(Map.of("client.id", "slow"));
                KafkaProducer<String, String> other = producer(Map.of("client.id", "other"))) {
            send(other, topic, "a");
            assertThat(late.timesFired()).isZero();
            long begin = System.nanoTime();
            send(slow, topic, "b");

            assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThan(SOON.dividedBy(2));
            assertThat(late.timesFired()).isEqualTo(1);
        }
    }

    /** After its first fetch, a consumer no longer sends the names of its topics. */
    @Test
    void fetchesOfASessionMatchTheTopicsOfTheSession(TestInfo test) throws Exception {
        String topic = topic(test);
        Properties properties = new Properties();
        properties.putAll(cluster.clientProperties());
        properties.setProperty("auto.offset.reset", "earliest");
        try (KafkaConsumer<String, String> consumer =
                        new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer());
                KafkaProducer<String, String> producer = producer(Map.of())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            send(producer, topic, "a");
            while (consumer.poll(SOON).isEmpty()) {
                // Waits for the first record.
            }
            consumer.poll(SOON);

            Fault late =
                    cluster.faults().onEveryBroker().request(FETCH).topic(topic).delayRequest(Duration.ofMillis(1));
            while (late.timesFired() == 0) {
                consumer.poll(SOON); // the first poll may return a response from before the fault
            }

            send(producer, topic, "b");
            while (consumer.poll(SOON).isEmpty()) {
                // The record arrives, although later.
            }
        }
    }

    @Test
    void aGroupsCommitGetsOverACoordinatorThatIsLoading(TestInfo test) {
        String topic = topic(test);
        Properties properties = new Properties();
        properties.putAll(cluster.clientProperties());
        properties.setProperty("group.id", "readers");
        try (Fault loading = cluster.faults()
                        .onEveryBroker()
                        .request(OFFSET_COMMIT)
                        .group("readers")
                        .times(2)
                        .answer(KafkaError.COORDINATOR_LOAD_IN_PROGRESS);
                KafkaConsumer<String, String> consumer =
                        new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
            TopicPartition partition = new TopicPartition(topic, 0);
            consumer.assign(List.of(partition));

            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(7)));

            assertThat(loading.timesFired()).isEqualTo(2);
            assertThat(consumer.committed(java.util.Set.of(partition))
                            .get(partition)
                            .offset())
                    .isEqualTo(7);
        }
    }

    @Test
    void theSeedDecidesWhichRequestsMeetAFaultThatIsProbable(TestInfo test) throws Exception {
        String topic = topic(test);
        try (Fault sometimes = produceTo(topic).withProbability(0.5).answer(KafkaError.NOT_LEADER_OR_FOLLOWER);
                KafkaProducer<String, String> producer = producer(Map.of("retry.backoff.ms", "1"))) {
            for (int i = 0; i < 40; i++) {
                send(producer, topic, "x");
            }

            assertThat(sometimes.timesFired()).isBetween(10L, 100L);
            assertThat(values(topic)).hasSize(40);
        }
    }

    @Test
    void theJournalHasFiredFaultsAndActiveFaultsAreDescribed(TestInfo test) throws Exception {
        String topic = topic(test);
        Fault fault = produceTo(topic).once().answer(KafkaError.NOT_LEADER_OR_FOLLOWER);
        try (KafkaProducer<String, String> producer = producer(Map.of("client.id", "teller"))) {
            send(producer, topic, "a");
        }

        assertThat(cluster.faults().active()).containsExactly(fault);
        assertThat(fault.description())
                .isEqualTo("answer NOT_LEADER_OR_FOLLOWER of PRODUCE at [broker-1] topic=" + topic + " times=1");
        assertThat(cluster.journal().entries())
                .anyMatch(entry -> entry.kind().equals("fault-fired")
                        && entry.detail().contains(topic)
                        && entry.detail().contains("clientId=teller"));
    }

    @Test
    void invalidFaultsAreRefusedAndHaveNoEffect() {
        KafkaRequestFaults all = cluster.faults().onEveryBroker().request(METADATA);

        assertThatIllegalArgumentException().isThrownBy(() -> all.times(0)).withMessageContaining("times: 0");
        assertThatIllegalArgumentException().isThrownBy(() -> all.onCall(-1)).withMessageContaining("onCall: -1");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> all.withProbability(1.5))
                .withMessageContaining("at most 1");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> all.withProbability(Double.NaN))
                .withMessageContaining("NaN");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> all.delayRequest(Duration.ofMillis(-1)))
                .withMessageContaining("more than nothing");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.faults().on(cluster.quorum().get(0)).request(PRODUCE))
                .withMessage("quorum-1 is not a broker");
        assertThat(cluster.faults().active()).isEmpty();
    }

    @Test
    void aBrokerDiesBeforeOrAfterItHasWritten(TestInfo test) throws Exception {
        String topic = topic(test);
        for (boolean isServed : List.of(false, true)) {
            KafkaRequestFaults produce = cluster.faults()
                    .onEveryBroker()
                    .request(PRODUCE)
                    .topic(topic)
                    .once();
            Fault crash = isServed ? produce.serveAndCrash() : produce.crash();
            int before = cluster.records(topic).size();
            try (KafkaProducer<String, String> producer = producer(Map.of())) {
                Future<RecordMetadata> sent = producer.send(new ProducerRecord<>(topic, "a"));
                await().until(() -> !cluster.broker(1).isRunning());
                assertThat(crash.timesFired()).isOne();
                cluster.faults().heal();

                cluster.broker(1).start();
                cluster.await().topic(topic).hasLeaders();
                int written = cluster.records(topic).size() - before;
                assertThat(sent.get(30, TimeUnit.SECONDS).offset()).isEqualTo(before);
                assertThat(cluster.records(topic)).hasSize(before + 1);
                assertThat(written).isBetween(isServed ? 1 : 0, 1); // the client may have retried already
            }
        }
    }

    @Test
    void aTestCanReadTheRequestsOfAnApplication(TestInfo test) throws Exception {
        String topic = topic(test);
        try (RequestLog log = cluster.faults()
                        .onEveryBroker()
                        .request(PRODUCE)
                        .clientId("orders")
                        .record();
                KafkaProducer<String, String> producer = producer(Map.of("client.id", "orders"))) {
            producer.send(new ProducerRecord<>(topic, "a")).get(30, TimeUnit.SECONDS);

            assertThat(log.requests())
                    .singleElement()
                    .satisfies(seen -> assertThat(seen.subjects()).containsExactly(topic));

            RequestLog one =
                    cluster.faults().onEveryBroker().request(PRODUCE).once().record();
            send(producer, topic, "b");
            send(producer, topic, "c");
            assertThat(one.requests()).hasSize(1);
        }
    }

    /** The oldest fault decides, until it has fired as often as it should. */
    @Test
    void severalFaultsAreAScriptOfAnswers(TestInfo test) throws Exception {
        String topic = topic(test);
        List<KafkaError> script = List.of(
                KafkaError.NOT_ENOUGH_REPLICAS, KafkaError.REQUEST_TIMED_OUT, KafkaError.NOT_LEADER_OR_FOLLOWER);
        List<Fault> faults = script.stream()
                .map(error -> produceTo(topic).once().answer(error))
                .toList();
        try (KafkaProducer<String, String> producer = producer(Map.of())) {
            send(producer, topic, "a");
        }
        assertThat(faults).allMatch(fault -> fault.timesFired() == 1);
        assertThat(cluster.journal().entries().stream()
                        .filter(entry -> entry.kind().equals("fault-fired")
                                && entry.detail().contains(topic)))
                .extracting(JournalEntry::detail)
                .zipSatisfy(script, (fired, error) -> assertThat(fired).contains(error.name()));
    }

    @Test
    void aThrottledClientAsksForNothingMeanwhile(TestInfo test) throws Exception {
        String topic = topic(test);
        try (KafkaProducer<String, String> producer = producer(Map.of())) {
            Fault quota = produceTo(topic).once().throttle(Duration.ofMillis(500));
            send(producer, topic, "a");
            long begin = System.nanoTime();
            send(producer, topic, "b");

            // The client counts from the arrival of the response, slightly before the test does.
            assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThan(Duration.ofMillis(300));
            assertThat(quota.timesFired()).isOne();
        }
    }

    /** The late request of a zombie: it is sent first and written last. */
    @Test
    void aRequestIsHeldUntilSomethingHappens(TestInfo test) throws Exception {
        String topic = topic(test);
        Event created = new Event(
                "a topic is created", entry -> entry.detail().contains("topicPartition=" + topic + "-next-0 "));
        try (KafkaProducer<String, String> first = producer(Map.of());
                KafkaProducer<String, String> second = producer(Map.of())) {
            Fault held = produceTo(topic).once().hold().until(created);
            Future<RecordMetadata> late = first.send(new ProducerRecord<>(topic, "first"));
            await().until(() -> held.timesFired() == 1);

            send(second, topic, "second");
            assertThat(late).isNotDone();
            cluster.createTopic(TopicSpec.of(topic + "-next", 1, 1));

            late.get(20, TimeUnit.SECONDS);
            assertThat(held.isActive()).isFalse();
            assertThat(values(topic)).containsExactly("second", "first");
        }
    }

    @Test
    void aFaultEndsByItselfAfterItsTime(TestInfo test) throws Exception {
        String topic = topic(test);
        try (KafkaProducer<String, String> producer = producer(Map.of())) {
            Fault refusal = produceTo(topic).answer(KafkaError.NOT_ENOUGH_REPLICAS);
            Future<RecordMetadata> refused = producer.send(new ProducerRecord<>(topic, "a"));
            await().until(() -> refusal.timesFired() > 0);

            refusal.lastFor(Duration.ofMillis(300));

            refused.get(20, TimeUnit.SECONDS);
            assertThat(refusal.isActive()).isFalse();
            assertThat(cluster.faults().active()).isEmpty();
        }
    }

    @Test
    void namesAndNumbersAreKafkas() {
        assertThat(Stream.of(ApiKey.values()).map(Enum::name))
                .containsAll(Stream.of(KafkaRequest.values()).map(Enum::name).toList());
        assertThat(KafkaError.values())
                .allSatisfy(error ->
                        assertThat(ErrorCode.valueOf(error.name()).code()).isEqualTo((short) error.code()));
    }
}
