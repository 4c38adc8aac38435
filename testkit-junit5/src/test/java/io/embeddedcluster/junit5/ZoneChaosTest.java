package io.embeddedcluster.junit5;

import static io.embeddedcluster.fault.FaultKind.KILL_ZONE;
import static io.embeddedcluster.fault.FaultKind.LAG_ZONE;
import static io.embeddedcluster.fault.FaultKind.PAUSE_ZONE;
import static io.embeddedcluster.fault.FaultKind.SPLIT_ZONE;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.Traffic;
import io.embeddedcluster.world.Storm;
import io.embeddedcluster.world.junit.ChaosTest;
import org.junit.jupiter.api.Tag;

/** Random faults hit whole zones. */
@Tag("slow")
@EmbeddedCluster(
        brokers = 6,
        quorum = 3,
        zones = 3,
        topics = @Topic(name = "orders", partitions = 6, config = "min.insync.replicas=2"))
class ZoneChaosTest {

    @ChaosTest(
            runs = 2,
            faults = {KILL_ZONE, PAUSE_ZONE, SPLIT_ZONE, LAG_ZONE})
    void trafficLosesNothing(Cluster cluster, Storm storm) {
        try (Traffic traffic = cluster.traffic("orders").start()) {
            while (storm.lastsFor(6)) {
                traffic.awaitProgress();
            }

            traffic.stop().check().nothingLost().nothingDoubled().inOrderPerKey();
        }
    }
}
