package io.embeddedcluster.published.third.orders;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.junit5.ChaosTest;
import io.embeddedcluster.junit5.ClusterScope;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;

/** Each order is placed exactly once, although one fault follows another. Each run has its own cluster. */
@EmbeddedCluster(
        brokers = 3,
        quorum = 3,
        topics = @Topic(name = "orders", partitions = 3, replicationFactor = 3, config = "min.insync.replicas=2"),
        scope = ClusterScope.METHOD)
class OrdersSurviveAStormTest {

    @ChaosTest(runs = 3)
    void eachOrderIsPlacedOnce(Cluster cluster) {
        Fault storm = cluster.faults().active().get(0); // the schedule of this run
        int placed = 0;
        try (OrderService service = new OrderService(cluster.clientProperties())) {
            while (storm.timesFired() < 3) {
                placed += service.placeOrders(100).size();
            }
        }

        storm.close(); // ends the faults, and waits until the cluster has recovered
        assertThat(cluster.records("orders")).hasSize(placed);
    }
}
