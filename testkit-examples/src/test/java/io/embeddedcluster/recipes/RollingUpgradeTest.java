package io.embeddedcluster.recipes;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.Traffic;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import java.util.Map;
import org.junit.jupiter.api.Test;

// tag::recipe[]
@EmbeddedCluster(
        brokers = 3,
        kafkaVersion = "3.9",
        topics = @Topic(name = "orders", partitions = 3, config = "min.insync.replicas=2"))
class RollingUpgradeTest {

    @Test
    void noSendFailsDuringAnUpgrade(Cluster cluster) {
        Map<String, String> ours = Map.of("retries", "100");
        try (Traffic traffic = cluster.traffic("orders").producerConfig(ours).start()) {
            cluster.broker(1).upgrade("4.4");
            traffic.awaitProgress(); // with mixed releases
            cluster.rollingUpgrade("4.4");
            traffic.awaitProgress();

            traffic.stop().check().nothingFailed().nothingLost().inOrderPerKey();
        }
    }
}
// end::recipe[]
