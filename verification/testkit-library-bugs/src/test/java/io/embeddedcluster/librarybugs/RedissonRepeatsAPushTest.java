package io.embeddedcluster.librarybugs;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.redisson.Redisson;
import org.redisson.api.RQueue;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisException;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;

/**
 * A shop adds each order once to a queue. If the call fails, the shop refuses the order and does not try again.
 *
 * <p>The broken release sends a command again if the answer does not come, also a command that is not idempotent. So the queue has an order twice.
 *
 * @see <a href="https://github.com/redisson/redisson/issues/3850">redisson/redisson#3850</a>
 */
@Tag("soak")
@EmbeddedRedis(cluster = false, config = "appendonly=yes")
class RedissonRepeatsAPushTest {

    @ExploreTest
    void eachAcceptedOrderIsQueuedOnce(RedisCluster redis) {
        Config config = new Config().setCodec(StringCodec.INSTANCE);
        config.useSingleServer().setAddress("redis://" + redis.addresses());
        RedissonClient shop = Redisson.create(config);
        try {
            RQueue<String> queue = shop.getQueue("orders");
            List<String> accepted = new ArrayList<>();
            for (String order : Orders.ALL) {
                if (place(queue, order)) {
                    accepted.add(order);
                }
            }

            assertThat(queue.readAll()).containsAll(accepted).doesNotHaveDuplicates();
        } finally {
            shop.shutdown();
        }
    }

    private static boolean place(RQueue<String> queue, String order) {
        try {
            return queue.add(order);
        } catch (RedisException refused) {
            return false;
        }
    }
}
