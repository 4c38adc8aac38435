package io.embeddedcluster.corpus.redis;

import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.Objects;
import java.util.function.Supplier;
import redis.clients.jedis.Jedis;

/**
 * The application asks whether its cache has a key, and then reads the key. The twin only reads.
 *
 * @see <a href="https://github.com/spring-projects/spring-data-redis/issues/1248">spring-projects/spring-data-redis#1248</a>
 *     The report differs: the key expires between the two commands.
 */
@EmbeddedRedis(
        cluster = false,
        config = {"appendonly=yes", "maxmemory=100mb", "maxmemory-policy=allkeys-lru"})
class CachedKeyStillExists extends OrderDesk {

    @Override
    boolean handle(Jedis redis, String order) {
        Supplier<String> load = () -> {
            redis.set("price", "12");
            return "12";
        };
        String price = isWrong
                ? (redis.exists("price") ? redis.get("price") : load.get())
                : Objects.requireNonNullElseGet(redis.get("price"), load);
        return Integer.parseInt(price) > 0;
    }

    @ExploreTest
    void eachOrderGetsItsPrice(World world) {
        handleAll(world);
    }
}
