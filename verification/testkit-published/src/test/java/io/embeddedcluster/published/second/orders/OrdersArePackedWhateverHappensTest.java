package io.embeddedcluster.published.second.orders;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.junit5.jqwik.FaultPlan;
import io.embeddedcluster.junit5.jqwik.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Whatever is ordered and whatever breaks, each order is packed once. Let the warehouse read what is not committed, and jqwik finds one
 * order, called off, that is packed all the same, without any fault.
 */
@EmbeddedCluster(
        brokers = 3,
        quorum = 3,
        topics = @Topic(name = "orders", partitions = 3, replicationFactor = 3, config = "min.insync.replicas=2"))
class OrdersArePackedWhateverHappensTest {

    @Property(tries = 5)
    void eachOrderIsPackedOnce(@ForAll Workload<Integer> orders, @ForAll FaultPlan faults, Cluster cluster) {
        List<Integer> placed = new ArrayList<>();
        try (Warehouse warehouse = new Warehouse(cluster.clientProperties())) { // the application under test
            Fault storm = faults.on(cluster).every(Duration.ofMillis(100)).start();
            do {
                orders.send(cluster, number -> new ProducerRecord<>("orders", number.toString()));
                placed.addAll(orders.committed());
                warehouse.pack();
            } while (storm.isActive());

            assertThat(warehouse.pack()).containsExactlyInAnyOrderElementsOf(placed);
        }
    }
}
