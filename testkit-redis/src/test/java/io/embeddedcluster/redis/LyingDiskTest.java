package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.ClusterNode;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** A server can keep the promise of {@code appendfsync always} only on a disk that syncs. */
class LyingDiskTest {

    @Test
    void writeThatALyingDiskLosesBreaksNoPromise() {
        try (RedisCluster redis = RedisCluster.builder()
                .singleServer()
                .appendFsync(AppendFsync.ALWAYS)
                .start()) {
            ClusterNode server = redis.node(1);
            try (Jedis client = RawConnections.jedis(server)) {
                client.set("customer", "Ada");
                redis.faults().disk(server).syncLies();
                client.set("cart", "coat");
            }

            server.powerLoss();
            server.start();
            redis.await().masterOf("cart").hasMaster();

            assertThat(redis.lostWrites()).singleElement().asString().contains("with the data on its disk");
            assertThat(redis.check().isValid()).isTrue();
        }
    }
}
