package io.embeddedcluster.corpus.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.Objects;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * A shop takes a cart that it cannot read for an empty cart, and overwrites it. The twin falls back only for the shipping rate, which it never writes.
 *
 * @see <a href="https://github.com/sonichi/sutando/issues/3697">sonichi/sutando#3697</a>
 *     The report differs: the store is a file.
 */
@EmbeddedRedis(cluster = false, config = "appendonly=yes")
class FailedReadCountsAsEmpty extends Entry {

    record Cart(HostAndPort server, boolean isWrong) {

        void add(String item) {
            String items = isWrong ? readOr("cart", "") : read("cart");
            write("cart", items + item + ";");
        }

        void checkOut(String customer) {
            write("bill", customer + " pays " + readOr("rate", "5"));
        }

        String read(String key) {
            try (Jedis redis = new Jedis(server)) {
                return Objects.requireNonNullElse(redis.get(key), "");
            }
        }

        private String readOr(String key, String fallback) {
            try {
                return read(key);
            } catch (JedisException failed) {
                return fallback;
            }
        }

        private void write(String key, String value) {
            try (Jedis redis = new Jedis(server)) {
                redis.set(key, value);
            }
        }
    }

    @ExploreTest
    void cartHasEachItem(RedisCluster redis) {
        Cart cart = new Cart(HostAndPort.from(redis.addresses()), isWrong);
        cart.write("rate", "7");

        ORDERS.forEach(cart::add);
        cart.checkOut("ann");

        assertThat(cart.read("cart")).isEqualTo(String.join(";", ORDERS) + ";");
        assertThat(cart.read("bill")).isEqualTo("ann pays 7");
    }
}
