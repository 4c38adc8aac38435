package io.embeddedcluster.recipes;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.Traffic;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import java.util.Map;
import org.junit.jupiter.api.Test;

// tag::recipe[]
@EmbeddedCluster(brokers = 3, topics = @Topic(name = "orders", partitions = 3, config = "min.insync.replicas=2"))
class TrafficTest {

    @Test
    void ourConfigsSurviveTheKillOfALeader(Cluster cluster) {
        Map<String, String> ours = Map.of("acks", "all");
        try (Traffic traffic = cluster.traffic("orders").producerConfig(ours).start()) {
            cluster.leaderOf("orders", 0).kill();
            traffic.awaitProgress();

            traffic.stop().check().nothingLost().nothingDoubled().inOrderPerKey();
        }
    }
}
// end::recipe[]
