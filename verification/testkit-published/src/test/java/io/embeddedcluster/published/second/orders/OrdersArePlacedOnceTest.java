package io.embeddedcluster.published.second.orders;

import static io.embeddedcluster.fault.KafkaRequest.PRODUCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.junit5.ClusterScope;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import java.util.Properties;
import org.junit.jupiter.api.Test;

/** A producer that hears nothing sends again. Kafka notices, unless the application has switched that off. */
@EmbeddedCluster(scope = ClusterScope.METHOD, topics = @Topic(name = "orders"))
class OrdersArePlacedOnceTest {

    @Test
    void anOrderWhoseAnswerIsLostIsPlacedOnce(Cluster cluster) {
        Fault lostAnswer =
                cluster.faults().onEveryBroker().request(PRODUCE).once().serveAndReset();

        try (OrderService service = new OrderService(cluster.clientProperties())) {
            service.placeOrders(1);
        }

        assertThat(lostAnswer.timesFired()).isEqualTo(1);
        assertThat(cluster.records("orders")).hasSize(1);
    }

    /** What the test above would have found. */
    @Test
    void withoutIdempotenceItIsPlacedTwice(Cluster cluster) {
        cluster.faults().onEveryBroker().request(PRODUCE).once().serveAndReset();
        Properties careless = new Properties();
        careless.putAll(cluster.clientProperties());
        careless.setProperty("enable.idempotence", "false");

        try (OrderService service = new OrderService(careless)) {
            service.placeOrders(1);
        }

        assertThat(cluster.records("orders")).hasSize(2);
    }
}
