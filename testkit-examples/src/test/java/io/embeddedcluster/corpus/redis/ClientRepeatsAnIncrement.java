package io.embeddedcluster.corpus.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.junit.ExploreTest;
import io.lettuce.core.api.StatefulRedisConnection;

/**
 * The application counts with {@code INCR} through Lettuce, which sends a command again after a reconnect. The twin counts the members of a set.
 *
 * @see <a href="https://github.com/redis/redis-py/issues/261">redis/redis-py#261</a>
 *     The report differs: redis-py, not Lettuce.
 */
@EmbeddedRedis(cluster = false, config = "appendonly=yes")
class ClientRepeatsAnIncrement extends Entry {

    @ExploreTest
    void eachOrderCountsOnce(StatefulRedisConnection<String, String> redis) {
        ORDERS.forEach(order -> {
            // tag::mistake[]
            if (isWrong) {
                redis.sync().incr("count");
            } else {
                redis.sync().sadd("counted", order);
            }
            // end::mistake[]
        });

        assertThat(
                        isWrong
                                ? Long.parseLong(redis.sync().get("count"))
                                : redis.sync().scard("counted"))
                .isEqualTo(ORDERS.size());
    }
}
