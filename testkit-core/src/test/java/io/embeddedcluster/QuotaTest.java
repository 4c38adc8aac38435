package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.history.JournalEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Brokers throttle Kafka's clients. {@code QuotaComparisons} compares the single answers with those of a real broker. */
@Timeout(60)
class QuotaTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String KILOBYTE = "x".repeat(1000);

    private static Cluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start() {
        cluster = Cluster.builder()
                .brokers(3)
                .brokerConfig("quota.window.num", "2") // a burst is the quota of one second
                .brokerConfig("zookeeper.session.timeout.ms", "10000") // a new leader or controller knows no usage
                .start();
        admin = Admin.create(cluster.clientProperties());
    }

    @AfterAll
    static void close() {
        admin.close();
        cluster.close();
    }

    private static ClientQuotaEntity client(String clientId) {
        return new ClientQuotaEntity(Collections.singletonMap(ClientQuotaEntity.CLIENT_ID, clientId));
    }

    private static void alter(ClientQuotaEntity entity, String key, Double limit) throws Exception {
        admin.alterClientQuotas(
                        List.of(new ClientQuotaAlteration(entity, List.of(new ClientQuotaAlteration.Op(key, limit)))))
                .all()
                .get();
    }

    /** Sets a quota, and creates a topic. Each broker that has a replica of the topic then knows the quota. */
    private static void limit(String name, String key, double limit) throws Exception {
        alter(client(name), key, limit);
        cluster.createTopic(TopicSpec.of(name, 1, 3));
    }

    private static Properties properties(String clientId) {
        Properties properties = cluster.clientProperties();
        properties.put("client.id", clientId);
        return properties;
    }

    private static KafkaProducer<String, String> producer(String clientId, String acks) {
        Properties properties = properties(clientId);
        properties.putAll(Map.of("acks", acks, "batch.size", "0"));
        return new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
    }

    private static void send(KafkaProducer<String, String> producer, String topic, int kilobytes) {
        IntStream.range(0, kilobytes).forEach(i -> producer.send(new ProducerRecord<>(topic, KILOBYTE)));
        producer.flush();
    }

    private static double metric(Map<MetricName, ? extends Metric> metrics, String name) {
        return metrics.values().stream()
                .filter(each -> each.metricName().name().equals(name))
                .mapToDouble(each -> (Double) each.metricValue())
                .sum();
    }

    private static List<String> throttled(String clientId) {
        return cluster.journal().entries().stream()
                .filter(entry -> entry.kind().equals("client-throttled"))
                .map(JournalEntry::detail)
                .filter(detail -> detail.startsWith("client " + clientId + " "))
                .toList();
    }

    @Test
    void aProducerIsThrottledAlsoByABrokerThatHasRestarted() throws Exception {
        limit("shop", "producer_byte_rate", 1000);
        Broker leader = cluster.leaderOf("shop", 0);
        for (Broker broker : cluster.brokers()) {
            broker.shutdown();
            broker.start();
        }
        await().atMost(LIMIT).until(() -> cluster.leaderOf("shop", 0).id() == leader.id());

        try (KafkaProducer<String, String> producer = producer("shop", "all")) {
            producer.send(new ProducerRecord<>("shop", KILOBYTE.repeat(50))).get();
            assertThat(metric(producer.metrics(), "produce-throttle-time-max")).isPositive();
        }

        assertThat(cluster.journal().story(1000))
                .containsPattern("quota-set +producer_byte_rate=1000 of client-id shop")
                .containsOnlyOnce("client shop is throttled: it exceeds the quota producer_byte_rate=1000 of client-id"
                        + " shop (user=ANONYMOUS throttle.time.ms=");
    }

    @Test
    void aThrottledProducerWithoutAcksLosesNothingWhenItCloses() throws Exception {
        limit("sensor", "producer_byte_rate", 20_000);

        try (KafkaProducer<String, String> producer = producer("sensor", "0")) {
            producer.send(new ProducerRecord<>("sensor", KILOBYTE.repeat(25)));
            send(producer, "sensor", 3);
        }

        await().atMost(LIMIT).until(() -> cluster.records("sensor").size() == 4);
        assertThat(throttled("sensor")).hasSize(1);
    }

    @Test
    void aThrottledConsumerGetsEachRecordOnce() throws Exception {
        limit("billing", "consumer_byte_rate", 20_000);
        try (KafkaProducer<String, String> producer = producer("billing", "all")) {
            send(producer, "billing", 45);
        }
        assertThat(throttled("billing")).isEmpty();

        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(properties("billing"), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("billing", 0)));
            consumer.seekToBeginning(List.of());
            List<Integer> offsets = new ArrayList<>();
            while (offsets.size() < 45) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> offsets.add((int) record.offset()));
            }

            assertThat(offsets).isEqualTo(IntStream.range(0, 45).boxed().toList());
            assertThat(metric(consumer.metrics(), "fetch-throttle-time-max")).isPositive();
        }
        assertThat(throttled("billing")).singleElement().asString().contains("consumer_byte_rate=20000");
    }

    @Test
    void eachRequestCountsAsATenthOfAMillisecond() throws Exception {
        limit("busy", "request_percentage", 0.005); // half a request a second
        Admin busy = Admin.create(properties("busy"));
        try {
            await().atMost(LIMIT).until(() -> !throttled("busy").isEmpty());
        } finally {
            busy.close(Duration.ZERO);
        }
        assertThat(throttled("busy")).allMatch(detail -> detail.contains("request_percentage=0.005 "));

        limit("calm", "request_percentage", 0.2); // 20 requests a second
        try (KafkaProducer<String, String> producer = producer("calm", "1")) {
            send(producer, "calm", 6);
        }
        assertThat(throttled("calm")).isEmpty();
    }

    @Test
    void followersAreNotThrottled() throws Exception {
        alter(client(null), "consumer_byte_rate", 1.0);
        try {
            cluster.createTopic(TopicSpec.of("copied", 1, 3));
            try (KafkaProducer<String, String> producer = producer("writer", "all")) {
                send(producer, "copied", 20);
            }
            assertThat(cluster.topic("copied").partition(0).isr()).hasSize(3);
            assertThat(cluster.journal().story(1000)).doesNotContain("exceeds the quota consumer_byte_rate=1 ");
        } finally {
            alter(client(null), "consumer_byte_rate", null);
        }
    }

    @Test
    void anAdminInDebtCreatesNoTopicUntilItsQuotaIsRemoved() throws Exception {
        limit("operator", "controller_mutation_rate", 0.1);
        CreateTopicsOptions once = new CreateTopicsOptions().retryOnQuotaViolation(false);
        List<NewTopic> second = List.of(new NewTopic("second", 1, (short) 1));
        try (Admin operator = Admin.create(properties("operator"))) {
            operator.createTopics(List.of(new NewTopic("first", 20, (short) 1)), once)
                    .all()
                    .get();

            assertThatThrownBy(() -> operator.createTopics(second, once).all().get())
                    .hasCauseInstanceOf(ThrottlingQuotaExceededException.class);
        }
        assertThat(cluster.topics()).extracting(TopicView::name).doesNotContain("second");

        alter(client("operator"), "controller_mutation_rate", null);
        cluster.createTopic(TopicSpec.of("after-removal", 1, 3));
        try (Admin operator = Admin.create(properties("operator"))) {
            operator.createTopics(second, once).all().get();
        }
    }

    @Test
    void quotasThatTheBrokersCannotObeyAreRefused() {
        assertThatThrownBy(() -> alter(
                        new ClientQuotaEntity(Map.of(ClientQuotaEntity.IP, "127.0.0.1")),
                        "connection_creation_rate",
                        10.0))
                .hasCauseInstanceOf(InvalidRequestException.class)
                .hasMessageContaining("the testkit does not limit IP addresses");
        assertThatThrownBy(() -> alter(client("any"), "request_percentage", Double.NaN))
                .hasCauseInstanceOf(InvalidRequestException.class)
                .hasMessageContaining("request_percentage: NaN (expected: a number greater than 0)");
        assertThatThrownBy(() -> alter(client("any"), "producer_rate", 1.0))
                .hasMessageContaining("quota: producer_rate (expected: one of [producer_byte_rate, ");
    }
}
