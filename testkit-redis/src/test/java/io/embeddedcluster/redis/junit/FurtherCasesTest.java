package io.embeddedcluster.redis.junit;

import static io.embeddedcluster.redis.junit.Explorations.ONLY_WARN;
import static io.embeddedcluster.redis.junit.Explorations.run;
import static io.embeddedcluster.redis.junit.Explorations.summary;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.explore.ExplorationSpec;
import io.embeddedcluster.world.Instance;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** The cases that the runs without faults do not suggest at first sight. */
@Timeout(300)
@Tag("comparison")
class FurtherCasesTest {

    private static String explore(Class<?> testCase) {
        return summary(run(
                testCase,
                ONLY_WARN,
                ExplorationSpec.BEYOND_PLAN + "=true",
                "embeddedcluster.explore.except=answer,close,late,outage,restart,instance"));
    }

    @Test
    void secondFaultHitsTheErrorPath() {
        assertThat(explore(ErrorPathTestCase.class))
                .contains("deadline: lose-request then lose-request at SADD of key parked by shipper");
    }

    @Test
    void eachCallGetsItsFault() {
        assertThat(explore(OneCallTestCase.class)).contains("deadline: lose-request [2]");
    }

    @EmbeddedRedis(cluster = false)
    abstract static class Shipping {

        private static final int ORDER_COUNT = 7;

        private final AtomicInteger safeCount = new AtomicInteger();

        /** {@return whether the order is safe after an error} */
        abstract boolean rescue(Instance instance, int order);

        static boolean add(Instance instance, String key, int order) {
            try (Jedis client = new Jedis(HostAndPort.from(instance.properties().getProperty("redis.nodes")))) {
                return client.sadd(key, "order-" + order) > 0;
            } catch (JedisException failed) {
                return false;
            }
        }

        @ExploreTest
        final void test(World world) {
            world.application("shipper", 1, instance -> {
                IntStream.rangeClosed(1, ORDER_COUNT)
                        .filter(order -> add(instance, "shipped", order) || rescue(instance, order))
                        .forEach(order -> safeCount.incrementAndGet());
                return () -> {};
            });
            world.await().until("all orders are safe", () -> safeCount.get() == ORDER_COUNT);
        }
    }

    static class ErrorPathTestCase extends Shipping {
        @Override
        boolean rescue(Instance instance, int order) {
            return add(instance, "parked", order);
        }
    }

    static class OneCallTestCase extends Shipping {
        @Override
        boolean rescue(Instance instance, int order) {
            return order != 2;
        }
    }
}
