package io.embeddedcluster.corpus.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.junit.ExploreTest;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.SetArgs;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * Two threads share one connection of Lettuce, and extend one value under a lock that can expire. The twin's script writes only for the owner of the lock.
 *
 * @see <a href="https://github.com/pikkujs/pikku/issues/1742">pikkujs/pikku#1742</a>
 *     The report differs: its leases and results are in databases.
 */
@EmbeddedRedis(cluster = false, config = "appendonly=yes")
class LockExpiresBeforeTheWrite extends Entry {

    private RedisClient client;
    private List<Worker> workers = List.of();

    @BeforeEach
    void placeOrders(RedisCluster cluster, StatefulRedisConnection<String, String> shop) {
        client = RedisClient.create("redis://" + cluster.addresses());
        shop.sync().rpush("orders", ORDERS.toArray(String[]::new));
    }

    @AfterEach
    void stop() {
        workers.forEach(Worker::close);
        client.shutdown();
    }

    @ExploreTest
    void invoiceHasEachOrder(StatefulRedisConnection<String, String> shop) {
        RedisCommands<String, String> redis = client.connect().sync();
        workers = List.of(new Worker(() -> tryOnce(redis)), new Worker(() -> tryOnce(redis)));

        await().atMost(Duration.ofSeconds(30)).until(() -> shop.sync().llen("orders") == 0);
        assertThat(shop.sync().get("invoice").strip().split(" ", -1)).containsExactlyElementsOf(ORDERS);
    }

    private void tryOnce(RedisCommands<String, String> redis) throws InterruptedException {
        String owner = UUID.randomUUID().toString();
        try {
            if (redis.llen("orders") > 0
                    && redis.set("lock", owner, SetArgs.Builder.nx().ex(10)) != null) {
                bill(redis, owner);
                asOwner(redis, "'del', KEYS[1]", owner, "");
            }
        } catch (RedisException failed) {
            // The lock expires, and the next round tries again.
        }
        work(200);
    }

    private void bill(RedisCommands<String, String> redis, String owner) {
        String order = redis.lindex("orders", 0);
        String invoice = Objects.requireNonNullElse(redis.get("invoice"), "");
        if (order != null && (invoice.contains(order + " ") || store(redis, owner, invoice + order + " "))) {
            redis.lrem("orders", 1, order);
        }
    }

    private boolean store(RedisCommands<String, String> redis, String owner, String invoice) {
        return isWrong
                ? redis.set("invoice", invoice) != null
                : asOwner(redis, "'set', KEYS[2], ARGV[2]", owner, invoice);
    }

    private static boolean asOwner(RedisCommands<String, String> redis, String command, String owner, String value) {
        return redis.<Boolean>eval(
                "if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end redis.call(" + command + ") return 1",
                ScriptOutputType.BOOLEAN,
                new String[] {"lock", "invoice"},
                owner,
                value);
    }
}
