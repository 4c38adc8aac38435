package io.embeddedcluster.published.second.orders;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.junit5.ChaosTest;
import io.embeddedcluster.junit5.ClusterScope;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;

/** Whatever goes wrong one after the other, each order is placed once. Each run has a cluster of its own. */
@EmbeddedCluster(
        brokers = 3,
        quorum = 3,
        topics = @Topic(name = "orders", partitions = 3, replicationFactor = 3, config = "min.insync.replicas=2"),
        scope = ClusterScope.METHOD)
class OrdersSurviveAStormTest {

    @ChaosTest(runs = 3)
    void eachOrderIsPlacedOnce(Cluster cluster) {
        Fault storm = cluster.faults().active().get(0);
        int placed = 0;
        try (OrderService service = new OrderService(cluster.clientProperties())) {
            while (storm.timesFired() < 3) {
                placed += service.placeOrders(100).size();
            }
        }

        storm.close(); // which undoes what is still in force, and waits until all is well
        assertThat(cluster.records("orders")).hasSize(placed);
    }
}
