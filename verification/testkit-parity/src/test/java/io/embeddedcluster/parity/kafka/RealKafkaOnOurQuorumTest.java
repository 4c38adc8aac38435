package io.embeddedcluster.parity.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.QuorumNode;
import io.embeddedcluster.Session;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.internal.engine.Builders;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Three brokers of a real Kafka 3.9 in ZooKeeper mode use our quorum as their ensemble, even while it loses its leader. */
@Timeout(300)
@Tag("comparison")
class RealKafkaOnOurQuorumTest {

    private static final int PARTITIONS = 3;

    private Cluster ensemble;
    private Cluster kafka;

    @BeforeEach
    void start() {
        ensemble = Cluster.builder().brokers(0).quorum(3).start();
        kafka = Builders.withDefaultSettings(
                        Cluster.builder().engine("kafka"),
                        Map.of("embeddedcluster.kafka.home", System.getProperty("kafka39.home")))
                .quorumConnectString(ensemble.quorumConnectString())
                .brokers(3)
                .topic(topic("orders"))
                .start();
    }

    @AfterEach
    void end() {
        if (kafka != null) {
            kafka.close();
        }
        ensemble.close();
    }

    private static TopicSpec topic(String name) {
        return TopicSpec.of(name, PARTITIONS, 3).withConfig("min.insync.replicas", "2");
    }

    @Test
    void everythingAcknowledgedIsReadOnceInOrderAndBrokersStayRegisteredWhenTheQuorumLeaderIsKilled() throws Exception {
        Map<String, Long> sessions = sessionsOfBrokers();
        assertThat(sessions).containsOnlyKeys("/brokers/ids/1", "/brokers/ids/2", "/brokers/ids/3");
        try (NumberedLoad load = NumberedLoad.start(kafka.bootstrapServers(), "orders", PARTITIONS)) {
            load.awaitMore(2_000);
            QuorumNode leader = ensemble.quorumLeader();
            leader.kill();
            ensemble.await().quorumLeader();
            load.awaitMore(2_000);
            kafka.createTopic(topic("created-under-the-new-leader"));
            leader.start();
            load.awaitMore(2_000);
            load.stop();

            assertThat(sessionsOfBrokers()).isEqualTo(sessions);
            assertReadByAGroup(load);
        }
        kafka.check();
        ensemble.check();
    }

    @Test
    void leadersMoveWhenAKafkaBrokerDiesAndItsSessionExpiresInOurQuorum() throws Exception {
        try (NumberedLoad load = NumberedLoad.start(kafka.bootstrapServers(), "orders", PARTITIONS)) {
            load.awaitMore(1_000);
            // If all followers have left the ISR for a while, no other broker can become the leader.
            awaitInSync();
            Broker killed = kafka.leaderOf("orders", 0);
            killed.kill();
            kafka.await().leaderOf("orders", 0).isNot(killed);
            load.awaitMore(1_000);
            killed.start();
            awaitInSync();
            load.stop();

            assertReadByAGroup(load);
        }
        kafka.check();
    }

    @Test
    void engineForExistingClustersRunsTestsOnTheseBrokers() throws Exception {
        try (Cluster existing = Builders.withDefaultSettings(
                                Cluster.builder().engine("existing"),
                                Map.of("embeddedcluster.bootstrap.servers", kafka.bootstrapServers()))
                        .brokers(3)
                        .topic("bills", PARTITIONS)
                        .start();
                NumberedLoad load = NumberedLoad.start(existing.bootstrapServers(), "bills", PARTITIONS)) {
            load.awaitMore(100);
            load.stop();

            assertThat(existing.records("bills")).hasSizeGreaterThanOrEqualTo(100);
            assertThat(existing.leaderOf("bills", 0)).isIn(existing.brokers());
        }
    }

    /** While the load writes, a follower is always a little behind. */
    private void awaitInSync() {
        kafka.await()
                .topic("orders")
                .matches(
                        "has all replicas in the ISR",
                        topic -> topic.partitions().stream()
                                .allMatch(partition -> partition.isr().size() == 3));
    }

    private void assertReadByAGroup(NumberedLoad load) {
        try (KafkaConsumer<Integer, Integer> consumer =
                NumberedLoad.consumer(kafka.bootstrapServers(), Map.of("group.id", "readers"))) {
            consumer.subscribe(List.of("orders"));
            load.assertReadOnceInOrder(consumer);
            consumer.commitSync(Duration.ofSeconds(30));
        }
        assertThat(kafka.group("readers").protocol()).isEqualTo("classic");
    }

    /** {@return the session of each registered broker; the key is the path of its znode} */
    private Map<String, Long> sessionsOfBrokers() {
        Map<String, Long> sessions = new TreeMap<>();
        for (Session session : ensemble.sessions()) {
            session.ephemerals().stream()
                    .filter(path -> path.startsWith("/brokers/ids/"))
                    .forEach(path -> sessions.put(path, session.id()));
        }
        return sessions;
    }
}
