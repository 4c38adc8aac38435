package io.embeddedcluster.internal.kafka.share;

import static io.embeddedcluster.internal.kafka.share.Acknowledgement.ACCEPT;
import static io.embeddedcluster.internal.kafka.share.Acknowledgement.GAP;
import static io.embeddedcluster.internal.kafka.share.Acknowledgement.REJECT;
import static io.embeddedcluster.internal.kafka.share.Acknowledgement.RELEASE;
import static io.embeddedcluster.internal.kafka.share.Acknowledgement.RENEW;
import static io.embeddedcluster.internal.kafka.share.RawMember.range;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.internal.kafka.fixture.BrokerCluster;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules for the records of share groups, with raw requests. The expected ranges and messages are those of Kafka 4.4. */
@Timeout(60)
class ShareFetchTest {

    private static final ShareCluster BROKERS =
            new ShareCluster(Map.of("errors.deadletterqueue.auto.create.topics.enable", "true"));

    @AfterAll
    static void close() {
        BROKERS.close();
    }

    @Test
    void aFetchTakesWholeBatchesUnlessItHasARecordLimit() throws Exception {
        BROKERS.create("modes", Map.of());
        BROKERS.produce("modes", 10);
        BROKERS.produce("modes", 10);
        BROKERS.produce("modes", 10);
        BROKERS.produce("modes", 10);
        try (RawMember one = BROKERS.member("modes", "one")) {
            assertThat(one.fetch(request -> request.maxRecords(5))).isEqualTo("0-9x1");
            assertThat(one.fetch(request -> request.maxRecords(5).shareAcquireMode((byte) 1)))
                    .isEqualTo("10-14x1");
            assertThat(one.fetch(request -> request.batchSize(8))).isEqualTo("15-19x1 20-29x1 30-39x1");
        }
    }

    @Test
    void onlyReleasedRecordsComeAgain() throws Exception {
        BROKERS.create("types", Map.of());
        BROKERS.produce("types", 5);
        try (RawMember one = BROKERS.member("types", "one");
                RawMember other = BROKERS.member("types", "other")) {
            assertThat(one.fetch()).isEqualTo("0-4x1");
            assertThat(other.fetchNow()).isEmpty();
            assertThat(one.acknowledge(range(0, 4, RELEASE, ACCEPT, REJECT, GAP, RELEASE)))
                    .isEqualTo("NONE");
            assertThat(other.fetch()).isEqualTo("0-0x2 4-4x2");
        }
    }

    @Test
    void aPoisonRecordIsIsolatedAndThenArchived() throws Exception {
        BROKERS.create("poison", Map.of());
        BROKERS.produce("poison", 10);
        try (RawMember one = BROKERS.member("poison", "one")) {
            List<String> deliveries = new ArrayList<>();
            for (String acquired = one.fetch(); !acquired.isEmpty(); acquired = one.fetchNow()) {
                deliveries.add(acquired);
                String[] numbers = acquired.split("[-x]", -1);
                assertThat(one.acknowledge(range(Long.parseLong(numbers[0]), Long.parseLong(numbers[1]), RELEASE)))
                        .isEqualTo("NONE");
            }
            assertThat(String.join(" ", deliveries))
                    .isEqualTo(
                            "0-9x1 0-9x2 0-9x3 0-4x4 0-0x5 1-1x5 2-2x5 3-3x5 4-4x5 5-9x4 5-5x5 6-6x5 7-7x5 8-8x5 9-9x5");
        }
    }

    @Test
    void noFurtherBatchIsAcquiredAtTheLimitOfLocks() throws Exception {
        BROKERS.create("limit", Map.of("share.partition.max.record.locks", "100"));
        BROKERS.produce("limit", 40);
        BROKERS.produce("limit", 40);
        BROKERS.produce("limit", 40);
        BROKERS.produce("limit", 40);
        try (RawMember one = BROKERS.member("limit", "one")) {
            assertThat(one.fetch()).isEqualTo("0-119x1");
            assertThat(one.fetchNow()).isEmpty();
            assertThat(one.acknowledge(range(0, 39, ACCEPT))).isEqualTo("NONE");
            assertThat(one.fetch()).isEqualTo("120-159x1");
        }
    }

    @Test
    void aLockEndsAndItsMemberCanNoLongerAcknowledge() throws Exception {
        BROKERS.create("lock", Map.of("share.record.lock.duration.ms", "1000"));
        BROKERS.produce("lock", 2);
        try (RawMember slow = BROKERS.member("lock", "slow");
                RawMember other = BROKERS.member("lock", "other")) {
            assertThat(slow.fetch()).isEqualTo("0-1x1");
            assertThat(other.fetch()).isEqualTo("0-1x2");
            assertThat(slow.acknowledge(range(0, 1, ACCEPT))).startsWith("INVALID_RECORD_STATE");
        }
    }

    @Test
    void wrongAcknowledgementsChangeNothing() throws Exception {
        BROKERS.create("wrong", Map.of("share.renew.acknowledge.enable", "false"));
        BROKERS.produce("wrong", 10);
        try (RawMember one = BROKERS.member("wrong", "one");
                RawMember other = BROKERS.member("wrong", "other")) {
            assertThat(one.fetch()).isEqualTo("0-9x1");
            assertThat(other.fetchNow()).isEmpty();
            assertThat(one.acknowledge(range(0, 0, ACCEPT), range(5, 5, ACCEPT)))
                    .isEqualTo("NONE");
            assertThat(one.acknowledge(range(0, 0, RELEASE))).isEqualTo("NONE");
            assertThat(one.acknowledge(range(1, 1, ACCEPT), range(5, 5, ACCEPT)))
                    .isEqualTo("INVALID_RECORD_STATE: The offset cannot be acknowledged. The offset is not acquired.");
            assertThat(one.acknowledge(range(1, 2, ACCEPT), range(2, 3, ACCEPT)))
                    .isEqualTo("INVALID_RECORD_STATE: The offset cannot be acknowledged. The offset is not acquired.");
            assertThat(other.acknowledge(range(1, 1, ACCEPT)))
                    .isEqualTo("INVALID_RECORD_STATE: Member is not the owner of offset");
            assertThat(one.acknowledge(range(10, 10, ACCEPT)))
                    .isEqualTo(
                            "INVALID_REQUEST: Batch record not found. The first offset in request is past acquired records.");
            assertThat(one.acknowledge(range(9, Long.MAX_VALUE, ACCEPT)))
                    .isEqualTo(
                            "INVALID_REQUEST: Batch record not found. The last offset in request is past acquired records.");
            assertThat(one.acknowledge(request -> request.isRenewAck(true), range(1, 1, RENEW)))
                    .isEqualTo("INVALID_RECORD_STATE: Renewing acquisition locks is not enabled for the group.");
            assertThat(List.of(
                            one.acknowledge(range(3, 3, ACCEPT), range(1, 1, ACCEPT)),
                            one.acknowledge(range(2, 1, ACCEPT)),
                            one.acknowledge(range(1, 1)),
                            one.acknowledge(range(1, 1, 5)),
                            one.acknowledge(range(1, 3, ACCEPT, ACCEPT)),
                            one.acknowledge(range(1, 1, RENEW))))
                    .containsOnly("INVALID_REQUEST");
            one.disconnect();
            assertThat(other.fetch()).isEqualTo("1-4x2 6-9x2");
        }
    }

    @Test
    void aSessionNeedsSuccessiveEpochs() throws Exception {
        BROKERS.create("epochs", Map.of());
        BROKERS.produce("epochs", 2);
        try (RawMember one = BROKERS.member("epochs", "one");
                RawMember other = BROKERS.member("epochs", "other")) {
            assertThat(one.fetch(request -> request.shareSessionEpoch(1))).isEqualTo("SHARE_SESSION_NOT_FOUND");
            assertThat(one.acknowledge(range(0, 0, ACCEPT))).isEqualTo("INVALID_SHARE_SESSION_EPOCH");
            assertThat(one.fetch(request -> request.memberId(""))).isEqualTo("INVALID_REQUEST");
            assertThat(one.fetch()).isEqualTo("0-1x1");
            assertThat(one.fetch(request -> request.shareSessionEpoch(2))).isEqualTo("INVALID_SHARE_SESSION_EPOCH");
            assertThat(one.fetch(request -> request.isRenewAck(true))).isEqualTo("INVALID_REQUEST");
            assertThat(one.acknowledge(request -> request.shareSessionEpoch(7), range(0, 1, ACCEPT)))
                    .isEqualTo("INVALID_SHARE_SESSION_EPOCH");
            assertThat(one.acknowledge(request -> request.shareSessionEpoch(-1), range(0, 0, ACCEPT)))
                    .isEqualTo("NONE");
            assertThat(one.fetch()).isEqualTo("SHARE_SESSION_NOT_FOUND");
            assertThat(other.fetch()).isEqualTo("1-1x2");
        }
    }

    @Test
    void aLeaderLearnsOfAlteredOffsetsFromAFencedAcknowledgement() throws Exception {
        BROKERS.create("altered", Map.of());
        BROKERS.produce("altered", 10);
        try (RawMember one = BROKERS.member("altered", "one")) {
            assertThat(one.fetch()).isEqualTo("0-9x1");
            BROKERS.reinitialize("altered", 3);
            assertThat(one.acknowledge(range(0, 9, ACCEPT)))
                    .startsWith("NOT_LEADER_OR_FOLLOWER")
                    .endsWith("the state epoch did not match.");
            assertThat(one.fetch()).isEqualTo("3-9x1");
        }
    }

    @Test
    void aDeletedTopicEndsItsSharePartitions() throws Exception {
        BROKERS.create("gone", Map.of());
        BROKERS.produce("gone", 1);
        try (RawMember one = BROKERS.member("gone", "one")) {
            assertThat(one.fetch()).isEqualTo("0-0x1");
            BROKERS.cluster.deleteTopic("gone");
            assertThat(one.fetch()).isEqualTo("UNKNOWN_TOPIC_OR_PARTITION");
            assertThat(one.acknowledge(range(0, 0, ACCEPT))).isEqualTo("UNKNOWN_TOPIC_ID");
        }
    }

    @Test
    void deletedRecordsAreNotDeliveredAgain() throws Exception {
        BROKERS.create("deleted", Map.of());
        BROKERS.produce("deleted", 10);
        try (RawMember one = BROKERS.member("deleted", "one")) {
            assertThat(one.fetch()).isEqualTo("0-9x1");
            assertThat(one.acknowledge(range(0, 9, RELEASE))).isEqualTo("NONE");
            BROKERS.admin
                    .deleteRecords(Map.of(new TopicPartition("deleted", 0), RecordsToDelete.beforeOffset(4)))
                    .all()
                    .get();
            assertThat(one.fetch()).isEqualTo("4-9x2");
        }
    }

    @ParameterizedTest
    @CsvSource({"earliest, 0-1x1", "by_duration:PT1H, 0-1x1", "latest, 2-2x1"})
    void theFirstFetchChoosesTheStartOffset(String reset, String expected) throws Exception {
        String name = reset.replace(':', '-');
        BROKERS.create(name, Map.of("share.auto.offset.reset", reset), -1);
        BROKERS.produce(name, 2);
        try (RawMember one = BROKERS.member(name, "one")) {
            assertThat(one.fetch(request -> request.maxRecords(-1).maxWaitMs(0)))
                    .isEmpty();
            await("the leader has a start offset")
                    .pollInterval(Duration.ofMillis(5))
                    .until(() ->
                            BROKERS.cluster.shareGroup(name).partitions().get(0).startOffset() >= 0);
            BROKERS.produce(name, 1);
            assertThat(one.fetch(request -> request.maxRecords(1))).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource({"read_committed, 2-4x1", "read_uncommitted, 0-5x1"})
    void theGroupDecidesWhetherAbortedAndOpenTransactionsAreDelivered(String level, String expected) throws Exception {
        BROKERS.create(level, Map.of("share.isolation.level", level));
        try (KafkaProducer<String, String> producer =
                        BROKERS.producer(Map.of("transactional.id", level, "linger.ms", "0", "retry.backoff.ms", "5"));
                RawMember one = BROKERS.member(level, "one")) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(level, "aborted"));
            producer.send(new ProducerRecord<>(level, "aborted")).get();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(level, "committed"));
            producer.commitTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(level, "open")).get();
            assertThat(one.fetch()).isEqualTo(expected);
            producer.abortTransaction();
        }
    }

    @Test
    void rejectedAndExhaustedRecordsGoToTheDeadLetterQueue() throws Exception {
        BROKERS.create(
                "letters",
                Map.of(
                        "errors.deadletterqueue.topic.name",
                        "dlq.letters",
                        "errors.deadletterqueue.copy.record.enable",
                        "true",
                        "share.delivery.count.limit",
                        "2"));
        BROKERS.produce("letters", 3);
        try (RawMember one = BROKERS.member("letters", "one")) {
            assertThat(one.fetch()).isEqualTo("0-2x1");
            assertThat(one.acknowledge(range(0, 2, ACCEPT, REJECT, RELEASE))).isEqualTo("NONE");
            assertThat(one.fetch()).isEqualTo("2-2x2");
            assertThat(one.acknowledge(range(2, 2, RELEASE))).isEqualTo("NONE");
            await("both records are archived")
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> BROKERS.cluster
                                    .shareGroup("letters")
                                    .partitions()
                                    .get(0)
                                    .startOffset()
                            == 3);
            assertThat(deadLetters())
                    .containsExactlyInAnyOrder(
                            "value-1 letters 0 1 letters 1 Offset rejected by client.",
                            "value-2 letters 0 2 letters 2 Offset delivery count exceeded the threshold.");
        }
    }

    private static List<String> deadLetters() {
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                BROKERS.cluster.clientProperties(), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("dlq.letters", 0)));
            consumer.seekToBeginning(List.of());
            return consumer.poll(BrokerCluster.LIMIT).records(new TopicPartition("dlq.letters", 0)).stream()
                    .map(letter -> letter.value()
                            + Arrays.stream(letter.headers().toArray())
                                    .map(header -> " " + new String(header.value(), StandardCharsets.UTF_8))
                                    .collect(Collectors.joining()))
                    .toList();
        }
    }
}
