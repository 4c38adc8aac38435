package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.util.KeyValue;

/** Requests that Redis serves neither hang nor get lost here. */
@Timeout(60)
class PatientServerTest {

    private static RedisCluster synced() {
        return RedisCluster.builder()
                .singleServer()
                .appendFsync(AppendFsync.ALWAYS)
                .start();
    }

    @Test
    void aClientMaySendAWholePipelineBeforeItReads() {
        try (RedisCluster redis = synced();
                Jedis client = RawConnections.jedis(redis.node(1))) {
            String value = "x".repeat(1_000);
            try (Pipeline pipeline = client.pipelined()) {
                for (int i = 0; i < 20_000; i++) {
                    pipeline.setGet("cart", value);
                    pipeline.incr("count");
                }
            }

            assertThat(client.get("count")).isEqualTo("20000");
        }
    }

    @Test
    void requestsBeforeACloseRun() throws IOException {
        try (RedisCluster redis = synced();
                Jedis client = RawConnections.jedis(redis.node(1));
                Socket leaving = RawConnections.to(redis.node(1))) {
            redis.faults().disk(redis.node(1)).syncTakes(Duration.ofMillis(50));
            RawConnections.send(leaving, "INCR count\r\n".repeat(200) + "BLPOP jobs 0\r\nINCR count");
            leaving.shutdownOutput();
            leaving.getInputStream().readAllBytes();

            redis.await()
                    .until(
                            "the client has left",
                            () -> client.clientList().lines().count() == 1);
            assertThat(client.get("count")).isEqualTo("200");
        }
    }

    @Test
    void aNewMasterCountsItsReplicaAtOnce() {
        try (RedisCluster redis = RedisCluster.builder()
                        .singleServer()
                        .replicasPerMaster(1)
                        .config("min-replicas-to-write", "1")
                        .start();
                Jedis client = RawConnections.jedis(redis.node(1))) {
            assertThat(client.set("cart", "coat")).isEqualTo("OK");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {7_995, 7_997})
    void aScriptMayFillItsStackWithArguments(int count) {
        try (RedisCluster redis = synced();
                Jedis client = RawConnections.jedis(redis.node(1))) {
            assertThat(client.eval(
                            "return redis.call('rpush', 'jobs', unpack(ARGV))",
                            List.of(),
                            Collections.nCopies(count, "job")))
                    .isEqualTo((long) count);
        }
    }

    /** The clocks stand still, so no regular sync comes. */
    @Test
    void aClientWaitsForTheRegularSyncUnlessTheTestAsksForASyncAtOnce() {
        assertThat(syncedCopies(RedisCluster.builder().config("aof-sync-on-wait", "yes"), 0))
                .isEqualTo(2);
        assertThat(syncedCopies(RedisCluster.builder(), 100)).isZero();
    }

    private static long syncedCopies(RedisClusterBuilder builder, long timeoutMillis) {
        try (RedisCluster redis = builder.config("appendonly", "yes")
                        .singleServer()
                        .replicasPerMaster(1)
                        .start();
                Jedis client = RawConnections.jedis(redis.node(1))) {
            redis.nodes().forEach(node -> redis.faults().clock(node).drifts(0));
            client.set("lock", "takes the sync of this second");
            client.waitReplicas(1, 0);
            client.ping();
            client.set("lock", "ann");
            KeyValue<Long, Long> copies = client.waitAOF(1, 1, timeoutMillis);
            return copies.getKey() + copies.getValue();
        }
    }
}
