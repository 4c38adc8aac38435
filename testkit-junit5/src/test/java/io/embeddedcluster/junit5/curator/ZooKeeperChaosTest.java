package io.embeddedcluster.junit5.curator;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.Storm;
import io.embeddedcluster.world.junit.ChaosTest;
import org.apache.curator.framework.CuratorFramework;
import org.junit.jupiter.api.Tag;

@Tag("slow")
@EmbeddedCluster(brokers = 0, quorum = 3, lifetime = Lifetime.METHOD)
class ZooKeeperChaosTest {

    @ChaosTest(runs = 3, everyMillis = 50)
    void lastValueSurvivesAStormOnAnEnsembleWithoutBrokers(Storm storm, CuratorFramework client) throws Exception {
        byte last = 0;
        while (storm.lastsFor(3)) {
            client.create().orSetData().forPath("/last", new byte[] {++last});
        }

        assertThat(storm.faultCount()).isGreaterThanOrEqualTo(3);
        assertThat(client.getData().forPath("/last")).containsExactly(last);
    }
}
