package io.embeddedcluster.internal.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FaultTypeTest {

    @Test
    void storySpeaksOfAClusterOnlyIfItHasSeveralNodes() {
        assertThat(FaultType.wholeCluster(List.of("redis-1", "redis-2"))).isEqualTo("the cluster of {node}");
        assertThat(FaultType.wholeCluster(List.of("db"))).isEqualTo("{node}");
    }
}
