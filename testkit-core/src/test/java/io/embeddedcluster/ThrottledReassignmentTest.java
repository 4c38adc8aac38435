package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.embeddedcluster.fixture.KeyedLoad;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A partition with two replicas gets a third replica, while an administrator limits the rate of the replication. */
@Timeout(60)
class ThrottledReassignmentTest {

    /** A fetch takes one batch of at most this length. */
    private static final int BATCH_BYTES = 1_000;

    private static final int RECORD_COUNT = 1_000;

    private Cluster cluster;
    private Admin admin;
    private KeyedLoad load;
    private int leader;
    private int added;

    @BeforeEach
    void fillTheTopic() {
        cluster = Cluster.builder()
                .brokers(3)
                .brokerConfig("replica.fetch.max.bytes", "1")
                .brokerConfig("replica.fetch.wait.max.ms", "50")
                .topic(TopicSpec.of("orders", 1, 2))
                .start();
        admin = Admin.create(cluster.clientProperties());
        load = new KeyedLoad("orders", 1, cluster.clientProperties(), Map.of("batch.size", BATCH_BYTES));
        load.send(RECORD_COUNT);
        load.flush();
        leader = cluster.leaderOf("orders", 0).id();
        added = 1 + 2 + 3 - isr().get(0) - isr().get(1);
    }

    @AfterEach
    void close() {
        load.close();
        admin.close();
        cluster.close();
    }

    private List<Integer> isr() {
        return cluster.topic("orders").partition(0).isr();
    }

    private long copiedCount() {
        return cluster.topic("orders").partition(0).replicas().stream()
                .filter(replica -> replica.broker() == added)
                .mapToLong(ReplicaView::logEndOffset)
                .sum();
    }

    private void set(ConfigResource.Type type, String resource, String name, String value) throws Exception {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(type, resource), List.of(change)))
                .all()
                .get(20, TimeUnit.SECONDS);
    }

    private void setRate(String side, long bytesPerSecond) throws Exception {
        set(ConfigResource.Type.BROKER, "", side + ".replication.throttled.rate", String.valueOf(bytesPerSecond));
    }

    private void addReplica(String side, String throttledReplicas) throws Exception {
        set(ConfigResource.Type.TOPIC, "orders", side + ".replication.throttled.replicas", throttledReplicas);
        List<Integer> replicas = List.of(leader, 1 + 2 + 3 - leader - added, added);
        admin.alterPartitionReassignments(
                        Map.of(new TopicPartition("orders", 0), Optional.of(new NewPartitionReassignment(replicas))))
                .all()
                .get(20, TimeUnit.SECONDS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader", "follower"})
    void theNewReplicaWaitsForItsQuotaAndTheReplicasInSyncDoNot(String side) throws Exception {
        setRate(side, 0);
        addReplica(side, "*");
        cluster.await().until("the new replica has its first batch", () -> copiedCount() > 0);

        for (int round = 0; round < 20; round++) {
            load.send(1);
            load.flush();
        }
        assertThat(isr()).hasSize(2).doesNotContain(added);
        assertThat(copiedCount()).isLessThan(RECORD_COUNT / 2);

        setRate(side, Long.MAX_VALUE);
        cluster.await().until("the new replica is in sync", () -> isr().contains(added));
        load.assertEachRecordIsReadOnceInOrder();
        cluster.check();
    }

    @Test
    void aReplicaThatTheTopicDoesNotListIsNotThrottled() throws Exception {
        setRate("follower", 0);
        addReplica("follower", "0:" + leader + ",1:" + added);

        cluster.await().until("the new replica is in sync", () -> isr().contains(added));

        assertThat(copiedCount()).isEqualTo(RECORD_COUNT);
    }

    @Test
    void aRateInTheFileOfABrokerIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.broker(1).restart(Map.of("leader.replication.throttled.rate", "1000")))
                .withMessageContaining("Kafka ignores it there (expected: a change through Admin");
    }
}
