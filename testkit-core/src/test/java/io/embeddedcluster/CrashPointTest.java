package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.fault.CrashPoints;
import io.embeddedcluster.fault.DiskFaults;
import io.embeddedcluster.fault.Event;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.KafkaRequest;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes crash in the middle of an operation, and clients continue without errors. */
@Timeout(60)
@Tag("slow")
class CrashPointTest {

    enum DiskPoint {
        WRITE,
        BEFORE_SYNC,
        AFTER_SYNC;

        Fault crash(DiskFaults disk) {
            return switch (this) {
                case WRITE -> disk.crashAtWrite();
                case BEFORE_SYNC -> disk.crashBeforeSync();
                case AFTER_SYNC -> disk.crashAfterSync();
            };
        }
    }

    @ParameterizedTest
    @EnumSource(DiskPoint.class)
    void anEnsembleGetsOverALeaderThatDiesAtItsDisk(DiskPoint point) throws Exception {
        try (Cluster cluster = Cluster.builder().brokers(0).quorum(3).start()) {
            QuorumNode leader = cluster.quorumLeader();
            ZooKeeper client = new ZooKeeper(cluster.quorumConnectString(), 10_000, event -> {});
            try {
                await().until(() -> client.getState().isConnected());
                Fault crash = point.crash(cluster.faults().disk(leader).once());
                await().ignoreExceptions()
                        .until(() ->
                                client.create("/a", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL)
                                        != null);
                await().until(() -> !leader.isRunning());
                assertThat(crash.timesFired()).isOne();
                cluster.await().quorumLeader();
                leader.start();
                await().until(() -> cluster.check().isValid());
            } finally {
                client.close();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aControllerThatDiesAtAnElectionIsFollowedByOneThatElects(boolean losesPower) throws Exception {
        try (Cluster cluster = Cluster.builder()
                        .brokers(3)
                        .quorum(1)
                        .topic(TopicSpec.of("orders", 1, 3).withConfig("min.insync.replicas", "2"))
                        .start();
                KafkaProducer<String, String> producer = new KafkaProducer<>(
                        cluster.clientProperties(), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "a")).get(30, TimeUnit.SECONDS);
            Broker leader = cluster.leaderOf("orders", 0);
            CrashPoints election = cluster.faults()
                    .onEveryBroker()
                    .at(Event.leaderElected("orders", 0))
                    .once();
            Fault crash = losesPower ? election.losePower() : election.crash();

            leader.kill();
            Future<RecordMetadata> sent = producer.send(new ProducerRecord<>("orders", "b"));
            await().until(() -> crash.timesFired() == 1);
            List<Broker> down = cluster.brokers().stream()
                    .filter(broker -> !broker.isRunning())
                    .toList();
            assertThat(down).hasSize(2);

            down.forEach(Broker::start);
            sent.get(30, TimeUnit.SECONDS);
            cluster.await().topic("orders").isFullyInSync();
            assertThat(cluster.records("orders")).hasSize(2);
            assertThat(cluster.check().isValid()).isTrue();
        }
    }

    /** Otherwise a test that starts the node again could be told that it still runs, and then the node would crash. */
    @Test
    void aNodeThatAFaultHasEndedIsDownWhenTheFaultIsClosed() {
        try (Cluster cluster = Cluster.builder().quorum(1).topic("orders", 1).start();
                KafkaProducer<String, String> producer = new KafkaProducer<>(
                        cluster.clientProperties(), new StringSerializer(), new StringSerializer())) {
            Broker broker = cluster.broker(1);
            for (int i = 0; i < 40; i++) {
                Fault crash = cluster.faults()
                        .on(broker)
                        .request(KafkaRequest.PRODUCE)
                        .once()
                        .crash();
                producer.send(new ProducerRecord<>("orders", "a"));
                closeWhenFired(crash);
                assertThat(broker.isRunning()).isFalse();
                broker.start();
            }
        }
    }

    @Test
    void aNodeThatHasDiedAtAnEventIsDownWhenTheFaultIsClosed() {
        try (Cluster cluster = Cluster.builder().quorum(1).start()) {
            Broker broker = cluster.broker(1);
            for (int i = 0; i < 40; i++) {
                broker.kill();
                Fault crash = cluster.faults()
                        .on(broker)
                        .at(Event.ofKind("broker-registered"))
                        .once()
                        .crash();
                broker.start();
                closeWhenFired(crash);
                assertThat(broker.isRunning()).isFalse();
                broker.start();
            }
        }
    }

    private static void closeWhenFired(Fault crash) {
        while (crash.timesFired() == 0) {
            Thread.onSpinWait(); // a slower check would always find the node down already
        }
        crash.close();
    }

    @Test
    void aBrokerThatDiesAtEachStartIsInACrashLoop() {
        try (Cluster cluster = Cluster.builder().brokers(2).quorum(1).start()) {
            Broker broker = cluster.broker(2);
            Fault loop = cluster.faults()
                    .on(broker)
                    .at(Event.ofKind("broker-registered"))
                    .crash();
            broker.kill();
            for (int life = 1; life <= 3; life++) {
                broker.start();
                await().until(() -> !broker.isRunning());
                assertThat(loop.timesFired()).isEqualTo(life);
            }
            loop.close();
            broker.start();
            cluster.createTopic(TopicSpec.of("orders", 1, 2));
            cluster.await().topic("orders").isFullyInSync();
        }
    }
}
