package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The present clients use brokers that look like an older Kafka. */
class OlderKafkaTest {

    private static Cluster start(String release) {
        return Cluster.builder()
                .brokers(2)
                .kafkaVersion(release)
                .topic("orders", 1)
                .start();
    }

    private static Properties client(Cluster cluster, Map<String, String> more) {
        Properties properties = cluster.clientProperties();
        properties.putAll(more);
        return properties;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2.8", "3.0", "3.1", "3.2", "3.3", "3.4", "3.5", "3.6", "3.7", "3.8", "3.9.1", "4.0", "4.1", "4.2",
                "4.3", "4.4"
            })
    void transactionsAndGroupsWork(String release) throws Exception {
        try (Cluster cluster = start(release);
                KafkaProducer<String, String> producer = new KafkaProducer<>(
                        client(cluster, Map.of("transactional.id", "shop")),
                        new StringSerializer(),
                        new StringSerializer());
                KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                        client(
                                cluster,
                                Map.of(
                                        "group.id",
                                        "billing",
                                        "isolation.level",
                                        "read_committed",
                                        "auto.offset.reset",
                                        "earliest")),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            producer.initTransactions();
            for (int i = 0; i < 3; i++) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("orders", "order " + i)).get();
                producer.commitTransaction();
            }
            consumer.subscribe(List.of("orders"));
            int read = 0;
            while (read < 3) {
                ConsumerRecords<String, String> records = consumer.poll(Duration.ofSeconds(30));
                assertThat(records.isEmpty()).isFalse();
                read += records.count();
            }
            consumer.commitSync();
            assertThat(cluster.group("billing").members()).hasSize(1);
            cluster.check();
        }
    }

    @Test
    void newConsumerProtocolIsRefused() {
        try (Cluster cluster = start("3.9");
                KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                        client(cluster, Map.of("group.id", "billing", "group.protocol", "consumer")),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));

            assertThatThrownBy(() -> consumer.poll(Duration.ofSeconds(30)))
                    .isInstanceOf(UnsupportedVersionException.class);
        }
    }

    private static Throwable failureOfSend(Cluster cluster, ProducerRecord<String, String> record) {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                client(cluster, Map.of("retries", "0", "enable.idempotence", "false")),
                new StringSerializer(),
                new StringSerializer())) {
            return catchThrowable(() -> producer.send(record).get());
        }
    }

    @ParameterizedTest
    @CsvSource({"3.6, true", "3.7, false"})
    void oneReplicaIsTooFewForTwoInSyncUpToThreeSix(String release, boolean isRefused) {
        try (Cluster cluster = start(release)) {
            cluster.createTopic(TopicSpec.of("bills", 1, 1).withConfig("min.insync.replicas", "2"));

            Throwable failure = failureOfSend(cluster, new ProducerRecord<>("bills", "a bill"));

            assertThat(failure != null && failure.getCause() instanceof NotEnoughReplicasException)
                    .isEqualTo(isRefused);
            assertThat(cluster.records("bills")).hasSize(isRefused ? 0 : 1);
        }
    }

    @ParameterizedTest
    @CsvSource({"4.3, true", "4.4, false"})
    void anAclWithARangeMatchesOnlySinceFourFour(String release, boolean isRefused) {
        try (Cluster cluster = Cluster.builder()
                .kafkaVersion(release)
                .security(SecurityProtocol.SASL_PLAINTEXT)
                .user("shop", "secret")
                .acl("shop", "write topic orders from 127.0.0.0/8")
                .topic("orders", 1)
                .start()) {
            assertThat(failureOfSend(cluster, new ProducerRecord<>("orders", "a coat")) != null)
                    .isEqualTo(isRefused);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "3.9, segment.bytes, 1000, true",
        "4.1, segment.bytes, 1000, false",
        "3.9, message.format.version, 2.8, true",
        "4.0, message.format.version, 2.8, false",
        "3.5, message.timestamp.after.max.ms, 1, false",
        "3.7, compression.gzip.level, 1, false",
        "4.3, max.decompressed.message.bytes, 1000, false"
    })
    void topicConfigsAreThoseOfTheRelease(String release, String name, String value, boolean isAccepted) {
        try (Cluster cluster = start(release);
                Admin admin = Admin.create(cluster.clientProperties())) {
            Throwable failure = catchThrowable(() -> admin.createTopics(
                            List.of(new NewTopic("bills", 1, (short) 1).configs(Map.of(name, value))))
                    .all()
                    .get());

            assertThat(failure == null).isEqualTo(isAccepted);
        }
    }

    @ParameterizedTest
    @CsvSource({"4.3, late", "4.4, early"})
    void aShareGroupSkipsTheFirstRecordsOfAnAddedPartitionUpToFourThree(String release, String first) throws Exception {
        try (Cluster cluster = start(release);
                Admin admin = Admin.create(cluster.clientProperties());
                KafkaProducer<String, String> producer = new KafkaProducer<>(
                        cluster.clientProperties(), new StringSerializer(), new StringSerializer());
                KafkaShareConsumer<String, String> consumer = new KafkaShareConsumer<>(
                        client(cluster, Map.of("group.id", "billing")),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            admin.alterShareGroupOffsets("billing", Map.of(new TopicPartition("orders", 0), 0L))
                    .all()
                    .get();
            admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(2)))
                    .all()
                    .get();
            producer.send(new ProducerRecord<>("orders", 1, null, "early")).get();

            consumer.subscribe(List.of("orders"));
            ConsumerRecords<String, String> records = Awaitility.await("the first records")
                    .atMost(Duration.ofSeconds(60))
                    .pollInSameThread()
                    .until(
                            () -> {
                                producer.send(new ProducerRecord<>("orders", 1, null, "late"))
                                        .get();
                                return consumer.poll(Duration.ofMillis(100));
                            },
                            polled -> !polled.isEmpty());

            assertThat(records.iterator().next().value()).isEqualTo(first);
        }
    }

    @Test
    void timestampsOfTomorrowAreAllowedUpToThreeNine() {
        long tomorrow = System.currentTimeMillis() + Duration.ofDays(1).toMillis();
        try (Cluster older = start("3.9");
                Cluster newer = start("4.0")) {
            older.createTopic(TopicSpec.of("strict", 1, 1).withConfig("message.timestamp.difference.max.ms", "60000"));

            assertThat(failureOfSend(older, new ProducerRecord<>("orders", 0, tomorrow, null, "a coat")))
                    .isNull();
            assertThat(failureOfSend(older, new ProducerRecord<>("strict", 0, tomorrow, null, "a coat")))
                    .hasCauseInstanceOf(InvalidTimestampException.class);
            assertThat(failureOfSend(newer, new ProducerRecord<>("orders", 0, tomorrow, null, "a coat")))
                    .hasCauseInstanceOf(InvalidTimestampException.class);
        }
    }

    @Test
    void featuresAreThoseOfTheRelease() throws Exception {
        assertThat(finalizedFeatures("3.9")).isEmpty();
        assertThat(finalizedFeatures("4.0"))
                .containsOnlyKeys("metadata.version", "group.version", "transaction.version");
        assertThat(finalizedFeatures("4.1"))
                .containsOnlyKeys(
                        "metadata.version", "group.version", "eligible.leader.replicas.version", "transaction.version");
        assertThat(finalizedFeatures("4.2")).containsKeys("share.version", "streams.version");
    }

    private static Map<String, FinalizedVersionRange> finalizedFeatures(String release) throws Exception {
        try (Cluster cluster = start(release);
                Admin admin = Admin.create(cluster.clientProperties())) {
            return admin.describeFeatures().featureMetadata().get().finalizedFeatures();
        }
    }

    @Test
    void unknownReleasesAndMissingFeaturesAreRefused() {
        assertThatThrownBy(() -> start("2.7"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(
                        "kafkaVersion: 2.7 (expected: one of [2.8, 3.0, 3.1, 3.2, 3.3, 3.4, 3.5, 3.6, 3.7, 3.8, 3.9, 4.0, 4.1, 4.2, 4.3, 4.4])");
        assertThatThrownBy(() -> start(null)).hasMessageStartingWith("kafkaVersion: null (expected: one of [2.8, ");
        ClusterBuilder builder = Cluster.builder().kafkaVersion("3.9").brokerConfig("transaction.version", "2");
        assertThatThrownBy(builder::start)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("transaction.version: 2 (expected: 0, because Kafka 3.9 does not have this feature)");
        assertThatThrownBy(Cluster.builder().kafkaVersion("4.3").brokerConfig("share.version", "2")::start)
                .hasMessage("share.version: 2 (expected: at most 1, because Kafka 4.3 does not have this level)");
        assertThatThrownBy(Cluster.builder().kafkaVersion("3.9").engine("kafka")::start)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("the servers of engine kafka have a version of their own");
    }
}
