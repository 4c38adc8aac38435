package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.kafka.Faults;
import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Kafka's producer and the brokers use links that are cut, slow or reset. */
@Timeout(60)
@Tag("portable")
class LinkFaultTest {

    private static final String TOPIC = "orders";
    private static final Duration SLOW = Duration.ofMillis(100);

    private static Cluster cluster;

    @BeforeAll
    static void start() {
        cluster = Cluster.builder()
                .brokers(3)
                .quorum(1)
                .topic(TopicSpec.of(TOPIC, 1, 3))
                .start();
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    @AfterEach
    void heal() {
        cluster.faults().heal();
        cluster.await().topic(TOPIC).isFullyInSync();
    }

    private static Broker leader() {
        return cluster.leaderOf(TOPIC, 0);
    }

    private static KafkaProducer<String, String> producer() {
        return new KafkaProducer<>(cluster.clientProperties(), new StringSerializer(), new StringSerializer());
    }

    private static Future<RecordMetadata> send(KafkaProducer<String, String> producer) {
        return producer.send(new ProducerRecord<>(TOPIC, "a"));
    }

    private static Duration timeToSend(KafkaProducer<String, String> producer) throws Exception {
        long begin = System.nanoTime();
        send(producer).get(30, TimeUnit.SECONDS);
        return Duration.ofNanos(System.nanoTime() - begin);
    }

    @Test
    void anAnswerThatIsHeldComesWhenTheLinkIsHealed() throws Exception {
        try (KafkaProducer<String, String> producer = producer()) {
            send(producer).get(30, TimeUnit.SECONDS);
            int before = cluster.records(TOPIC).size();
            Future<RecordMetadata> sent;
            try (Fault cut = cluster.faults().clients().from(leader()).cut()) {
                sent = send(producer);
                await().until(() -> cluster.records(TOPIC).size() == before + 1);
                await().until(() -> cut.timesFired() > 0);
                assertThat(sent).isNotDone();
            }

            assertThat(sent.get(30, TimeUnit.SECONDS).offset()).isEqualTo(before);
        }
    }

    @Test
    void aProducerThatAloneGetsAResetSendsOnANewConnection() throws Exception {
        try (KafkaProducer<String, String> producer = producer()) {
            long first = send(producer).get(30, TimeUnit.SECONDS).offset();
            try (Fault reset = cluster.faults().clients().to(leader()).resetSender()) {
                assertThat(send(producer).get(30, TimeUnit.SECONDS).offset()).isEqualTo(first + 1);
                assertThat(reset.timesFired()).isPositive();
            }
        }
    }

    @Test
    void aSilentConnectionHoldsOnlyItsOwnProducerUntilTheFaultEnds() throws Exception {
        try (KafkaProducer<String, String> old = producer()) {
            long first = send(old).get(30, TimeUnit.SECONDS).offset();
            Future<RecordMetadata> sent;
            try (Fault silence = cluster.faults().clients().to(leader()).silence();
                    KafkaProducer<String, String> fresh = producer()) {
                sent = send(old);
                assertThat(send(fresh).get(30, TimeUnit.SECONDS).offset()).isEqualTo(first + 1);
                assertThat(sent).isNotDone();
                assertThat(silence.timesFired()).isPositive();
            }
            assertThat(sent.get(30, TimeUnit.SECONDS).offset()).isEqualTo(first + 2);
        }
    }

    @Test
    void clientsThatAreSplitFromALeaderLeaveItLeading() throws Exception {
        Broker leader = leader();
        Faults faults = cluster.faults();
        try (KafkaProducer<String, String> producer = producer()) {
            send(producer).get(30, TimeUnit.SECONDS);
            int before = cluster.records(TOPIC).size();
            Future<RecordMetadata> sent;
            try (Fault split = faults.split(Set.of(faults.clients()), Set.of(leader))) {
                sent = send(producer);
                await().until(() -> split.timesFired() > 0);
                assertThat(cluster.records(TOPIC)).hasSize(before);
                assertThat(leader()).isEqualTo(leader);
                cluster.await().topic(TOPIC).isFullyInSync();
            }

            assertThat(sent.get(30, TimeUnit.SECONDS).offset()).isEqualTo(before);
        }
    }

    @Test
    void bothDirectionsOfASlowLinkCount() throws Exception {
        try (KafkaProducer<String, String> producer = producer()) {
            send(producer).get(30, TimeUnit.SECONDS);
            Faults faults = cluster.faults();
            try (Fault slow = faults.between(faults.clients(), leader()).latency(SLOW)) {
                assertThat(timeToSend(producer)).isGreaterThanOrEqualTo(SLOW.multipliedBy(2));
                assertThat(slow.timesFired()).isGreaterThanOrEqualTo(2);
            }
            try (Fault slow = faults.clients().to(leader()).latency(SLOW, SLOW.dividedBy(2))) {
                assertThat(timeToSend(producer)).isGreaterThanOrEqualTo(SLOW.dividedBy(2));
                assertThat(slow.timesFired()).isPositive();
            }
        }
    }

    @Test
    void aRecordForAllWaitsForTheFollowerThatLags() throws Exception {
        Broker leader = leader();
        Broker follower = cluster.brokers().stream()
                .filter(broker -> !broker.equals(leader))
                .findFirst()
                .orElseThrow();
        try (KafkaProducer<String, String> producer = producer();
                Fault lag = cluster.faults().lag(follower, Duration.ofMillis(40))) {
            send(producer).get(30, TimeUnit.SECONDS);

            assertThat(timeToSend(producer)).isGreaterThanOrEqualTo(Duration.ofMillis(40));
            assertThat(lag.timesFired()).isPositive();
            assertThat(lag.description()).isEqualTo(follower.name() + " lags by 40 ms");
            cluster.await().topic(TOPIC).isFullyInSync();
        }
    }

    /** The next controller is asked to create the topic again, and finds it. */
    @Test
    void aTopicIsCreatedThoughItsControllerNeverHeardSo() {
        Broker controller = cluster.controller();
        CompletableFuture<Void> creation;
        try (Fault cut =
                cluster.faults().link(cluster.quorum().get(0), controller).cut()) {
            creation = CompletableFuture.runAsync(() -> cluster.createTopic(TopicSpec.of("unheard", 1, 2)));
            await().ignoreExceptionsInstanceOf(ClusterStateException.class) // there is no controller for a moment
                    .until(() -> cut.timesFired() > 0 && !cluster.controller().equals(controller));
            cluster.await().topic("unheard").matches("is there", topic -> true);
        }

        assertThat(creation).succeedsWithin(Duration.ofSeconds(30));
    }

    @Test
    void aClientConnectsAgainAfterAReset() throws Exception {
        try (KafkaProducer<String, String> producer = producer()) {
            send(producer).get(30, TimeUnit.SECONDS);

            assertThat(cluster.faults().clients().to(leader()).reset()).isPositive();

            send(producer).get(30, TimeUnit.SECONDS);
            assertThat(cluster.journal().entries())
                    .anyMatch(entry ->
                            entry.kind().equals("reset") && entry.detail().contains("client->" + leader().name()));
        }
    }

    @Test
    void aFollowerConnectsAgainAfterAReset() throws Exception {
        Broker leader = leader();
        for (Broker follower : cluster.brokers()) {
            if (!follower.equals(leader)) {
                assertThat(cluster.faults().between(follower, leader).reset()).isPositive();
            }
        }

        try (KafkaProducer<String, String> producer = producer()) {
            send(producer).get(30, TimeUnit.SECONDS);
        }
    }

    /** The broker has old metadata, which names a leader that no longer leads. */
    @Test
    void aBrokerWithoutTheQuorumAnswersWithOldMetadata() throws Exception {
        Broker old = leader();
        List<Broker> others =
                cluster.brokers().stream().filter(broker -> !broker.equals(old)).toList();
        Broker stale = others.get(0);
        Faults faults = cluster.faults();
        try (Fault split = faults.split(Set.of(stale), Set.of(cluster.quorumNode(1)));
                Fault onlyTheStaleOneAnswers = faults.clients().refusedBy(others.get(1));
                Admin admin = Admin.create(Map.of("bootstrap.servers", stale.address()))) {
            old.kill();
            cluster.await().leaderOf(TOPIC, 0).isNot(old);
            TopicDescription told =
                    admin.describeTopics(Set.of(TOPIC)).allTopicNames().get().get(TOPIC);
            assertThat(told.partitions().get(0).leader().id()).isEqualTo(old.id());
            assertThat(split.timesFired()).isPositive();
            assertThat(onlyTheStaleOneAnswers.isActive()).isTrue();
        } finally {
            old.start();
        }
    }

    @Test
    void invalidFaultsAreRefusedAndHaveNoEffect() {
        Faults faults = cluster.faults();
        Broker one = cluster.broker(1);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> faults.link(one, one))
                .withMessage("broker-1 has no link to itself");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> faults.lag(one, Duration.ZERO))
                .withMessage("latency: PT0S (expected: more than nothing)");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> faults.clients().to(one).latency(SLOW, SLOW.multipliedBy(2)))
                .withMessage("jitter: PT0.2S (expected: not negative, at most the latency)");
        try (Cluster other = Cluster.builder().brokers(1).quorum(1).start()) {
            Map<String, Runnable> wrong = Map.of(
                    "broker-1", () -> faults.link(one, other.broker(1)),
                    "client",
                            () -> faults.split(
                                    Set.of(one), Set.of(other.faults().clients())));
            wrong.forEach((name, call) -> assertThatIllegalArgumentException()
                    .isThrownBy(call::run)
                    .withMessageStartingWith(name + " is not a node of this cluster"));
        }
        assertThat(faults.active()).isEmpty();
    }
}
