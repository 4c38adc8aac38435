package io.embeddedcluster.recipes;

import static org.apache.kafka.clients.admin.AlterConfigOp.OpType.SET;
import static org.apache.kafka.common.config.ConfigResource.Type.BROKER;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.Traffic;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;

// tag::recipe[]
@EmbeddedCluster(
        brokers = 4,
        brokerConfig = {"min.insync.replicas=2", "replica.fetch.max.bytes=1"},
        topics = @Topic(name = "orders", replicationFactor = 3, config = "leader.replication.throttled.replicas=*"))
class ReassignmentTest {

    @Test
    void ordersFlowWhenTheLeaderDiesDuringAMove(Cluster cluster, Admin admin) throws Exception {
        var rate = new AlterConfigOp(new ConfigEntry("leader.replication.throttled.rate", "1"), SET);
        var replicas = Optional.of(new NewPartitionReassignment(List.of(1, 2, 3, 4)));
        var move = Map.of(new TopicPartition("orders", 0), replicas);
        var allBrokers = new ConfigResource(BROKER, "");
        admin.incrementalAlterConfigs(Map.of(allBrokers, List.of(rate))).all().get();
        try (Traffic traffic = cluster.traffic("orders").start()) {
            traffic.awaitProgress(); // now one fetch cannot copy all records
            admin.alterPartitionReassignments(move).all().get();
            cluster.leaderOf("orders", 0).kill();
            traffic.awaitProgress();

            assertThat(admin.listPartitionReassignments().reassignments().get()).hasSize(1);
            traffic.stop().check().nothingLost().nothingDoubled().inOrderPerKey();
        }
    }
}
// end::recipe[]
