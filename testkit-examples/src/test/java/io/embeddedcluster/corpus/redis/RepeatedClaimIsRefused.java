package io.embeddedcluster.corpus.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.junit.ExploreTest;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;

/**
 * Lettuce sends {@code SETNX} again after a reconnect, so the application denies a claim that it has made. The twin looks who owns the name.
 *
 * @see <a href="https://github.com/redis/go-redis/issues/2985">redis/go-redis#2985</a>
 *     The report differs: go-redis, not Lettuce.
 */
@EmbeddedRedis(cluster = false, config = "appendonly=yes")
class RepeatedClaimIsRefused extends Entry {

    record Names(RedisCommands<String, String> redis, boolean isWrong) {
        boolean claim(String name, String owner) {
            return redis.setnx(name, owner) || (!isWrong && owner.equals(redis.get(name)));
        }
    }

    @ExploreTest
    void firstOwnerGetsTheName(StatefulRedisConnection<String, String> redis) {
        Names names = new Names(redis.sync(), isWrong);

        assertThat(names.claim("shop", "ann")).isTrue();
        assertThat(names.claim("shop", "bob")).isFalse();
    }
}
