package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.history.Finding;
import java.io.IOException;
import java.net.Socket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;

class LimitsTest {

    private static final String KILOBYTE = "x".repeat(1_000);

    private static RedisClusterBuilder single() {
        return RedisCluster.builder().singleServer();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "allkeys-lru",
                "allkeys-lfu",
                "allkeys-random",
                "volatile-lru",
                "volatile-lfu",
                "volatile-random",
                "volatile-ttl"
            })
    void policyKeepsTheDataBelowTheLimitOnMasterAndReplica(String policy) {
        try (RedisCluster redis = single().replicasPerMaster(1)
                        .config("maxmemory", "1mb")
                        .config("maxmemory-policy", policy)
                        .start();
                Jedis client = RawConnections.jedis(redis.node(1))) {
            client.set("lasting", "1");
            client.set("hot", "1", SetParams.setParams().ex(10_000));
            for (int number = 0; number < 500; number++) {
                client.set("page:" + number, KILOBYTE, SetParams.setParams().ex(1_000));
                client.get("hot");
            }

            assertThat(client.dbSize()).isBetween(100L, 150L);
            assertThat(client.exists("hot") || policy.endsWith("random"))
                    .as("the used key stays")
                    .isTrue();
            assertThat(client.exists("lasting") || policy.startsWith("allkeys"))
                    .as("the key without an expiry stays")
                    .isTrue();
            assertThat(client.info("stats")).contains("evicted_keys:" + (502 - client.dbSize()));
            redis.check();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'rpush', 'k', v",
                "'sadd', 'k', v",
                "'zadd', 'k', 1, v",
                "'hset', 'k', v, 1",
                "'xadd', 'k', '*', 'f', v",
                "'append', 'k', v"
            })
    void eachTypeFillsTheMemoryAndFreesIt(String command) {
        try (RedisCluster redis = single().config("maxmemory", "1mb").start();
                Jedis client = RawConnections.jedis(redis.node(1))) {
            client.eval("for i = 1, 200 do local v = ARGV[1] .. i redis.call(" + command + ") end", 0, KILOBYTE);

            assertThatThrownBy(() -> client.set("other", "1")).hasMessageStartingWith("OOM");
            client.del("k");
            assertThat(client.info("memory")).contains("used_memory_dataset:0\r\n");
            assertThat(client.set("other", "1")).isEqualTo("OK");
        }
    }

    @Test
    void evictedLockAndEvictedJobAreFindings() {
        try (RedisCluster redis = single().history(true)
                        .config("maxmemory-policy", "volatile-lru")
                        .start();
                Jedis client = RawConnections.jedis(redis.node(1))) {
            client.set("lock:1", "me", SetParams.setParams().nx().ex(100));
            client.rpush("jobs", "ship");

            assertThat(redis.faults().evict("lock:*").timesFired()).isOne();
            assertThatThrownBy(() -> redis.faults().evict("jobs"))
                    .hasMessageContaining("a maxmemory-policy that allows");
            client.configSet("maxmemory-policy", "allkeys-lru");
            redis.faults().evict("jobs");

            assertThat(redis.history().findings())
                    .map(Finding::name)
                    .containsExactlyInAnyOrder("evicted-key", "evicted-key", "lost-message");
            assertThat(redis.history().findings())
                    .map(Finding::story)
                    .contains("redis-1 evicted the string lock:1 by the policy volatile-lru, before its expiry")
                    .anyMatch(story -> story.contains("as the maxmemory-policy allkeys-lru allows"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"pubsub 2mb 0 0", "pubsub 0 1mb 0"})
    void subscriberThatDoesNotReadIsDropped(String limit) throws IOException {
        try (RedisCluster redis = single().config("appendonly", "no")
                        .config("client-output-buffer-limit", limit)
                        .start();
                Jedis client = RawConnections.jedis(redis.node(1));
                Socket subscriber = RawConnections.to(redis.node(1))) {
            RawConnections.send(subscriber, "SUBSCRIBE news");
            redis.await().until("the client has subscribed", () -> client.publish("news", "first") == 1);
            for (int count = 0; count < 200; count++) {
                client.publish("news", KILOBYTE.repeat(100));
            }

            redis.await().until("the subscriber is gone", () -> client.publish("news", "last") == 0);
            assertThat(client.info("stats")).contains("client_output_buffer_limit_disconnections:1");
        }
    }
}
