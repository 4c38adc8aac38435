package io.embeddedcluster.corpus.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.redis.AppendFsync;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.concurrent.CompletableFuture;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * After a miss, the shop loads a price and writes it to the cache. If this write comes after the office has changed the price and deleted the entry, the
 * old price stays. The twin has the version of the price in its key.
 *
 * @see <a href="https://github.com/dust-tt/dust/pull/31576">dust-tt/dust#31576</a>
 */
@EmbeddedRedis(cluster = false, appendFsync = AppendFsync.ALWAYS)
class SlowReaderRefillsTheCache extends Entry {

    private record Row(int version, String price) {}

    private volatile Row row = new Row(1, "100");

    private String price(RedisCluster redis) {
        try (Jedis cache = new Jedis(HostAndPort.from(redis.addresses()))) {
            String key = isWrong ? "price" : "price:" + row.version();
            String price = cache.get(key);
            if (price == null) {
                price = row.price();
                cache.set(key, price);
            }
            return price;
        } catch (JedisException noCache) {
            return row.price();
        }
    }

    @ExploreTest
    void shopShowsTheNewPrice(RedisCluster redis) throws InterruptedException {
        CompletableFuture<String> visitor = CompletableFuture.supplyAsync(() -> price(redis));
        work(500);

        row = new Row(2, "80");
        try (Reconnecting office = new Reconnecting(redis.addresses())) {
            while (!office.attempt(cache -> cache.del("price"))) {
                work(100);
            }
        }

        assertThat(visitor.join()).isIn("100", "80");
        assertThat(price(redis)).isEqualTo("80");
    }
}
