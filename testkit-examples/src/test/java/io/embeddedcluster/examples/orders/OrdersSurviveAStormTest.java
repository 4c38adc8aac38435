package io.embeddedcluster.examples.orders;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.Storm;
import io.embeddedcluster.world.junit.ChaosTest;

/** Each order is placed exactly once, although one fault follows another. Each run has its own cluster. */
@EmbeddedCluster(brokers = 3, quorum = 3, topics = @Topic(name = "orders", replicationFactor = 3))
class OrdersSurviveAStormTest {

    @ChaosTest(runs = 3)
    void eachOrderIsPlacedOnce(Cluster cluster, Storm storm) {
        int placed = 0;
        try (OrderService service = new OrderService(cluster.clientProperties())) {
            while (storm.lastsFor(3)) {
                placed += service.placeOrders(100).size();
            }
        }

        assertThat(cluster.records("orders")).hasSize(placed);
    }
}
