package io.embeddedcluster.published.second;

import io.embeddedcluster.*;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.fault.Fault;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What comes of disks that are full, fail, lie, or are slow. */
@Timeout(60)
class DiskFaultTest {

    private static Cluster broker() {
        return Cluster.builder()
                .brokers(1)
                .quorum(1)
                .topic(TopicSpec.of("orders", 1, 1).withConfig("flush.messages", "1"))
                .start();
    }

    private static KafkaProducer<String, String> producer(Cluster cluster) {
        return new KafkaProducer<>(cluster.clientProperties(), new StringSerializer(), new StringSerializer());
    }

    private static Future<RecordMetadata> send(KafkaProducer<String, String> producer) {
        return producer.send(new ProducerRecord<>("orders", "a"));
    }

    @Test
    void aFullDiskTakesNothingUntilThereIsSpace() throws Exception {
        try (Cluster cluster = broker();
                KafkaProducer<String, String> producer = producer(cluster)) {
            Future<RecordMetadata> sent;
            try (Fault full = cluster.faults().disk(cluster.broker(1)).full()) {
                sent = send(producer);
                await().until(() -> full.timesFired() > 1); // the client tries again
                assertThat(sent).isNotDone();
            }
            assertThat(sent.get(30, TimeUnit.SECONDS).offset()).isZero();
        }
    }

    @Test
    void aSlowDiskHasProducersWaitWhereRecordsAreFlushed() throws Exception {
        try (Cluster cluster = broker();
                KafkaProducer<String, String> producer = producer(cluster)) {
            send(producer).get(30, TimeUnit.SECONDS);
            try (Fault slow = cluster.faults().disk(cluster.broker(1)).syncTakes(Duration.ofMillis(200))) {
                long begin = System.nanoTime();
                send(producer).get(30, TimeUnit.SECONDS);
                assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThanOrEqualTo(Duration.ofMillis(200));
                assertThat(slow.timesFired()).isPositive();
            }
        }
    }

    /** As Kafka's broker ends when its log directory fails. */
    @Test
    void aBrokerEndsWhereItCannotFlushAndAcknowledgesNothing() throws Exception {
        try (Cluster cluster = broker();
                KafkaProducer<String, String> producer = producer(cluster)) {
            Fault failure = cluster.faults().disk(cluster.broker(1)).once().syncFails();
            Future<RecordMetadata> first = send(producer);
            await().until(() -> !cluster.broker(1).isRunning());
            assertThat(failure.timesFired()).isOne();
            assertThat(first).isNotDone();

            cluster.broker(1).start();
            assertThat(first).succeedsWithin(Duration.ofSeconds(30));
            assertThat(cluster.records("orders")).hasSize(1);
        }
    }

    @Test
    void whatALyingDiskLosesWithItsPowerIsFoundByTheCheck() throws Exception {
        try (Cluster cluster = broker();
                KafkaProducer<String, String> producer = producer(cluster)) {
            Broker broker = cluster.broker(1);
            send(producer).get(30, TimeUnit.SECONDS);
            cluster.faults().disk(broker).syncLies();
            send(producer).get(30, TimeUnit.SECONDS);

            broker.powerLoss();
            broker.start();
            cluster.await().topic("orders").isFullyInSync();

            assertThat(cluster.records("orders")).hasSize(1);
            assertThatThrownBy(cluster::check).isInstanceOf(CheckFailedError.class);
        }
    }

    @Test
    void anEnsembleGoesOnWithoutTheServerWhoseDiskFails() throws Exception {
        try (Cluster cluster = Cluster.builder().brokers(0).quorum(3).start()) {
            QuorumNode failing = cluster.quorumLeader();
            Fault failure = cluster.faults().disk(failing).syncFails();
            ZooKeeper client = new ZooKeeper(cluster.quorumConnectString(), 10_000, event -> {});
            try {
                await().ignoreExceptions()
                        .until(() ->
                                client.create("/a", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL)
                                        != null);
                assertThat(failure.timesFired()).isPositive();
                cluster.await().quorumLeader();
                assertThat(cluster.quorumLeader()).isNotEqualTo(failing);
            } finally {
                client.close();
            }

            failure.close();
            failing.kill();
            failing.start();
            await().until(() -> cluster.check().isValid());
        }
    }

    @Test
    void whatMakesNoSenseIsRefused() {
        try (Cluster cluster = Cluster.builder().brokers(0).quorum(1).start()) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> cluster.faults().disk(cluster.faults().clients()))
                    .withMessage("clients are no node of this cluster");
            assertThatIllegalArgumentException()
                    .isThrownBy(
                            () -> cluster.faults().disk(cluster.quorumNode(1)).syncTakes(Duration.ZERO))
                    .withMessage("time: PT0S (expected: more than nothing)");
        }
    }
}
