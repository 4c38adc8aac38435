package io.embeddedcluster.parity.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.parity.fixture.RealServers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Our brokers work with three real ZooKeeper servers as they do with our quorum. */
@Timeout(300)
@Tag("comparison")
class OurBrokersOnRealZooKeeperTest {

    private static final int PARTITIONS = 3;

    /** In milliseconds. A session lasts at least two ticks. */
    private static final int TICK_TIME = 500;

    private RealServers ensemble;
    private Cluster cluster;

    @BeforeEach
    void start() throws Exception {
        ensemble = new RealServers(3, Map.of("tickTime", String.valueOf(TICK_TIME)));
        cluster = Cluster.builder()
                .brokers(3)
                .quorumConnectString(ensemble.connectString())
                .topic(TopicSpec.of("orders", PARTITIONS, 3).withConfig("min.insync.replicas", "2"))
                .start();
    }

    @AfterEach
    void end() throws Exception {
        cluster.close();
        ensemble.close();
    }

    @Test
    void noAcknowledgedRecordIsLostWhenLeadersAndZooKeepersLeaderDie() throws Exception {
        try (NumberedLoad load = NumberedLoad.start(cluster.bootstrapServers(), "orders", PARTITIONS)) {
            load.awaitMore(1_000);
            awaitInSync();
            Broker leader = cluster.leaderOf("orders", 0);
            leader.kill();
            cluster.await().leaderOf("orders", 0).isNot(leader);
            load.awaitMore(1_000);
            leader.start();
            awaitInSync();

            await().atMost(Duration.ofSeconds(30)).until(() -> zkLeaderCount() == 1);
            int zkLeader = ensemble.idOf("leader");
            ensemble.stop(zkLeader);
            load.awaitMore(1_000);
            awaitInSync();
            Broker next = cluster.leaderOf("orders", 1);
            next.kill();
            cluster.await().leaderOf("orders", 1).isNot(next);
            load.awaitMore(1_000);
            ensemble.start(zkLeader);
            next.start();
            awaitInSync();
            load.awaitMore(1_000);
            load.stop();

            try (KafkaConsumer<Integer, Integer> consumer =
                    NumberedLoad.consumer(cluster.bootstrapServers(), Map.of())) {
                List<TopicPartition> all = new ArrayList<>();
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    all.add(new TopicPartition("orders", partition));
                }
                consumer.assign(all);
                load.assertReadOnceInOrder(consumer);
            }
            assertThat(cluster.records("orders")).hasSize(load.sentCount());
            cluster.check();
        }
    }

    @Test
    void theQuorumIsNotTheClusters() throws Exception {
        assertThat(cluster.quorum()).isEmpty();
        assertThat(cluster.sessions()).isEmpty();
        assertThat(cluster.quorumConnectString()).isEqualTo(ensemble.connectString());
        assertThat(cluster.describe()).contains("quorum outside of this cluster: " + ensemble.connectString());
        assertThatThrownBy(cluster::quorumLeader)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("outside of this cluster");
        assertThatThrownBy(() -> cluster.await().quorumLeader()).isInstanceOf(IllegalStateException.class);
        ZooKeeper zooKeeper = new ZooKeeper(ensemble.connectString(), 10_000, event -> {});
        try {
            // A server that has not yet joined the quorum closes its connections, and requests on them fail.
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> zooKeeper.getState().isConnected());
            assertThat(zooKeeper.getChildren("/brokers/ids", false)).containsExactlyInAnyOrder("1", "2", "3");
        } finally {
            zooKeeper.close();
        }
    }

    /**
     * On a slow machine, a follower may leave the ISR for a while. If the leader is the only in-sync replica, no other broker can become
     * the leader.
     */
    private void awaitInSync() {
        cluster.await().topic("orders").isFullyInSync();
    }

    private long zkLeaderCount() {
        return IntStream.rangeClosed(1, 3)
                .filter(id -> ensemble.says(id, "srvr").contains("Mode: leader\n"))
                .count();
    }
}
