package io.embeddedcluster.internal.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RedisLanesTest {

    @Test
    void serverIsAMasterUnlessItBecomesAReplica() {
        StagedCluster cluster = new StagedCluster();
        cluster.at(0, "redis-1", "start", "");
        cluster.at(0, "redis-2", "start", "");
        cluster.at(1, "redis-2", "became-replica", "master=127.0.0.1:1");
        cluster.at(2, "redis-1", "cluster-ok", "slots=[0-16383]");
        cluster.at(2, "redis-2", "cluster-ok", "slots=[]");
        cluster.at(9, "redis-2", "became-master", "offset=7");

        assertThat(new PageFactsReader(cluster)
                        .read("", "", 0).nodes().stream()
                                .flatMap(lane -> lane.spans().stream()
                                        .map(span -> lane.name() + " " + span.beginMicros() + " " + span.kind() + " "
                                                + span.label())))
                .containsExactly(
                        "redis-1 2000 LEADS master", "redis-2 1000 FOLLOWS replica", "redis-2 9000 LEADS master");
    }
}
