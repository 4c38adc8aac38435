package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.ClusterNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.args.ClusterFailoverOption;
import redis.clients.jedis.params.SetParams;
import redis.clients.jedis.resps.ScanResult;

/** Code that relies on what Redis does not promise fails here too. */
@Timeout(60)
class UntidyServerTest {

    private static RedisClusterBuilder single() {
        return RedisCluster.builder().singleServer().seed(1);
    }

    private static void set(Jedis client, String prefix, int count, SetParams params) {
        try (Pipeline pipeline = client.pipelined()) {
            IntStream.range(0, count).forEach(i -> pipeline.set(prefix + i, "1", params));
        }
    }

    @Test
    void aScanDoesNotBeginWithTheNewestKeysAndMayShowLaterKeys() {
        try (RedisCluster redis = single().start();
                Jedis client = RawConnections.jedis(redis.node(1))) {
            set(client, "old:", 1_000, new SetParams());
            set(client, "new:", 5, new SetParams());

            ScanResult<String> page = client.scan("0");
            assertThat(page.getResult())
                    .filteredOn(key -> key.startsWith("new:"))
                    .hasSizeLessThan(5);

            set(client, "later:", 100, new SetParams());
            Set<String> shown = new HashSet<>(page.getResult());
            while (!page.isCompleteIteration()) {
                page = client.scan(page.getCursor());
                shown.addAll(page.getResult());
            }
            assertThat(shown).filteredOn(key -> !key.startsWith("later:")).hasSize(1_005);
            assertThat(shown).anyMatch(key -> key.startsWith("later:"));
        }
    }

    @Test
    void keysExpireLateAmongKeysThatLiveLong() {
        try (RedisCluster redis = single().start();
                Jedis client = RawConnections.jedis(redis.node(1))) {
            set(client, "long:", 9_000, new SetParams().ex(86_400));
            set(client, "short:", 100, new SetParams().ex(60));

            redis.faults().clock(redis.node(1)).ahead(Duration.ofHours(1));
            redis.await().until("a key has expired", () -> client.dbSize() < 9_100);

            assertThat(client.dbSize()).isGreaterThan(9_000);
            assertThat(client.keys("short:*")).isEmpty();
        }
    }

    @Test
    void aRestartedServerAnswersLoading() {
        try (RedisCluster redis = single().config("key-load-delay", "600000000").start()) {
            try (Jedis client = RawConnections.jedis(redis.node(1))) {
                client.set("cart", "coat");
            }
            redis.node(1).shutdown();
            redis.node(1).start();

            try (Jedis client = RawConnections.jedis(redis.node(1))) {
                assertThatThrownBy(() -> client.get("cart"))
                        .hasMessage("LOADING Redis is loading the dataset in memory");
                assertThat(client.info("persistence")).contains("loading:1");
            }
        }
    }

    @Test
    void theWaitForAServerLastsUntilItHasLoadedItsData() {
        try (RedisCluster redis = single().start()) {
            try (Jedis client = RawConnections.jedis(redis.node(1))) {
                set(client, "cart:", 30_000, new SetParams());
            }
            redis.node(1).shutdown();
            redis.node(1).start();
            redis.await().isServed();

            try (Jedis client = RawConnections.jedis(redis.node(1))) {
                assertThat(client.dbSize()).isEqualTo(30_000);
            }
        }
    }

    @Test
    void aShardedSubscriptionEndsWhenItsReplicaIsPromoted() throws IOException {
        try (RedisCluster redis = RedisCluster.builder().start()) {
            ClusterNode replica = redis.replicasOf(redis.masterOf("news")).get(0);
            try (Socket subscriber = RawConnections.to(replica);
                    Jedis operator = RawConnections.jedis(replica)) {
                BufferedReader lines =
                        new BufferedReader(new InputStreamReader(subscriber.getInputStream(), StandardCharsets.UTF_8));
                RawConnections.send(subscriber, "SSUBSCRIBE news");
                assertThat(lines.lines().limit(6)).contains("ssubscribe");

                operator.clusterFailover(ClusterFailoverOption.TAKEOVER);

                assertThat(lines.lines().limit(6)).contains("sunsubscribe");
            }
        }
    }

    @Test
    void aConfigActsOrIsRefused() {
        try (RedisCluster redis = single().config("databases", "1").start();
                Jedis client = RawConnections.jedis(redis.node(1))) {
            assertThatThrownBy(() -> client.select(5)).hasMessage("ERR DB index is out of range");
        }
        assertThatThrownBy(() -> single().config("databases", "many")).hasMessageContaining("integer");
        assertThatThrownBy(() -> single().config("save", "60")).hasMessageContaining("Invalid save parameters");
    }
}
