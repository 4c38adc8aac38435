package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

class SnapshotsTest {

    private static RedisCluster start(String savePoints) {
        return RedisCluster.builder().singleServer().config("save", savePoints).start();
    }

    private static <T> T ask(RedisCluster redis, Function<Jedis, T> question) {
        try (Jedis client = RawConnections.jedis(redis.node(1))) {
            return question.apply(client);
        }
    }

    private static Set<String> keysAfter(RedisCluster redis, Consumer<ClusterNode> end) {
        end.accept(redis.node(1));
        redis.restart(redis.nodes());
        return ask(redis, client -> client.keys("*"));
    }

    private static void awaitField(RedisCluster redis, String field) {
        redis.await().until(field, () -> ask(redis, Jedis::info).contains(field));
    }

    @Test
    void byDefaultAKillLosesTheDataAndAShutdownKeepsIt() {
        try (RedisCluster redis = RedisCluster.builder().singleServer().start()) {
            ask(redis, client -> client.set("lost", "1"));
            assertThat(keysAfter(redis, ClusterNode::kill)).isEmpty();

            ask(redis, client -> client.set("kept", "2"));
            assertThat(keysAfter(redis, ClusterNode::shutdown)).containsOnly("kept");
        }
    }

    @Test
    void killLosesTheWritesSinceTheLastSnapshotAndAShutdownLosesNothing() {
        try (RedisCluster redis = start("1 2")) {
            ask(redis, client -> client.mset("a", "1", "b", "2"));
            awaitField(redis, "rdb_changes_since_last_save:0");
            ask(redis, client -> client.set("lost", "3"));

            assertThat(keysAfter(redis, ClusterNode::kill)).containsOnly("a", "b");
            ask(redis, client -> client.set("c", "3"));
            assertThat(keysAfter(redis, ClusterNode::shutdown)).containsOnly("a", "b", "c");
            assertThat(redis.lostWrites())
                    .map(lost -> lost.key() + " " + lost.cause())
                    .containsExactly("lost NOT_ON_DISK");
            redis.check();
        }
    }

    @Test
    void unfinishedSnapshotLeavesTheLastSnapshot() {
        try (RedisCluster redis = start("3600 1")) {
            ask(redis, client -> client.set("a", "1") + client.save());
            ask(
                    redis,
                    client -> client.set("b", "2")
                            + client.configSet("rdb-key-save-delay", "100000000")
                            + client.bgsave());

            assertThatThrownBy(() -> ask(redis, Jedis::bgsave)).hasMessage("ERR Background save already in progress");
            assertThat(keysAfter(redis, ClusterNode::powerLoss)).containsOnly("a");
        }
    }

    @Test
    void failedSnapshotStopsWritesUntilASnapshotSucceeds() {
        try (RedisCluster redis = start("3600 1")) {
            try (Fault full = redis.faults().disk(redis.node(1)).full()) {
                ask(redis, Jedis::bgsave);
                awaitField(redis, "rdb_last_bgsave_status:err");
                assertThat(full.timesFired()).isPositive();
            }

            assertThatThrownBy(() -> ask(redis, client -> client.set("a", "1"))).hasMessageStartingWith("MISCONF");
            ask(redis, client -> client.save() + client.set("a", "1"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "3600 1"})
    void functionsAndExpiriesOfFieldsReachReplicasAndSurviveARestart(String savePoints) {
        try (RedisCluster redis = RedisCluster.builder()
                .singleServer()
                .replicasPerMaster(1)
                .config("save", savePoints)
                .config("appendonly", savePoints.isEmpty() ? "yes" : "no")
                .start()) {
            try (Jedis client = RawConnections.jedis(redis.node(1))) {
                client.functionLoad(
                        "#!lua name=shop\nredis.register_function{function_name='fields', flags={'no-writes'}, callback=function() return redis.call('hkeys', 'cart') end}");
                byte[] dump = client.functionDump();
                client.functionFlush();
                client.functionRestore(dump);
                client.hset("cart", Map.of("coat", "1", "hat", "1"));
                client.hexpire("cart", 1_000, "coat");
                client.hincrByFloat("cart", "coat", 0.5);
                client.hpexpire("cart", 1, "hat");
            }
            awaitField(redis, "expired_subkeys:1");
            redis.check();

            keysAfter(redis, ClusterNode::shutdown);

            for (ClusterNode server : redis.servers()) {
                try (Jedis client = RawConnections.jedis(server)) {
                    assertThat(client.fcallReadonly("fields", List.of(), List.of()))
                            .isEqualTo(List.of("coat"));
                    assertThat(client.httl("cart", "coat").get(0)).isPositive();
                }
            }
            assertThat(redis.journal().entries().toString()).doesNotContain("effect-refused");
        }
    }

    @Test
    void snapshotOfManyPiecesReachesTheDiskAndAReplica() {
        try (RedisCluster redis =
                RedisCluster.builder().singleServer().replicasPerMaster(1).start()) {
            try (Jedis client = RawConnections.jedis(redis.node(1))) {
                client.eval(
                        "for i = 1, 300 do local v = ARGV[1] .. i redis.call('rpush', 'list', v) redis.call('sadd', 'set', v) redis.call('hset', 'hash', v, i) end",
                        0,
                        "x".repeat(1_000));
                client.set("long", "x".repeat(500_000));
                client.save();
            }
            redis.node(2).kill();
            redis.node(1).kill();
            redis.node(1).start();
            redis.node(2).start();
            redis.await().isFullyReplicated();

            try (Jedis replica = RawConnections.jedis(redis.node(2))) {
                redis.await()
                        .until(
                                "the replica has loaded the data",
                                () -> replica.info().contains("\nloading:0"));
                assertThat(replica.lindex("list", 299)).endsWith("x300");
                assertThat(replica.scard("set")).isEqualTo(300);
                assertThat(replica.hget("hash", "x".repeat(1_000) + 300)).isEqualTo("300");
                assertThat(replica.strlen("long")).isEqualTo(500_000);
            }
        }
    }
}
