package io.embeddedcluster.recipes;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.Traffic;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import org.junit.jupiter.api.Test;

// tag::recipe[]
@EmbeddedCluster(
        brokers = 6,
        quorum = 3,
        zones = 3,
        topics = @Topic(name = "orders", partitions = 6, config = "min.insync.replicas=2"))
class ZoneLossTest {

    @Test
    void ordersSurviveTheLossOfAZone(Cluster cluster) {
        try (Traffic traffic = cluster.traffic("orders").start()) {
            cluster.zone("a").kill();
            traffic.awaitProgress();
            cluster.zone("a").start();
            cluster.await().topic("orders").isFullyInSync();

            traffic.stop().check().nothingLost().nothingDoubled().inOrderPerKey();
        }
    }
}
// end::recipe[]
