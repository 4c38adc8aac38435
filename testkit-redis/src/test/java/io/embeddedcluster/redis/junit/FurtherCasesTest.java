package io.embeddedcluster.redis.junit;

import static io.embeddedcluster.redis.junit.Explorations.ONLY_WARN;
import static io.embeddedcluster.redis.junit.Explorations.run;
import static io.embeddedcluster.redis.junit.Explorations.summary;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import io.embeddedcluster.world.Instance;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** The cases that the runs without faults do not suggest at first sight. */
@Timeout(300)
@Tag("explores")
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
                .contains("bug: lose-request then lose-request at SADD of key parked by shipper");
    }

    @Test
    void eachCallGetsItsFault() {
        assertThat(explore(OneCallTestCase.class)).contains("bug: lose-request [2]");
    }

    @Test
    void killAfterARecoveryTakesTheWorkThatOnlyTheMemoryHas() {
        assertThat(
                        summary(
                                run(
                                        BufferTestCase.class,
                                        ONLY_WARN,
                                        ExplorationSpec.BEYOND_PLAN + "=true",
                                        "embeddedcluster.explore.except=answer,close,late,outage,restart,pause,add-,before,unnoticed,START,IDLE,EFFECT")))
                .contains("bug: lose-request then kill-instance-after");
    }

    /** After an error, the shipper moves an order from its durable outbox into its memory, and ships this order last. */
    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class BufferTestCase {
        private final Queue<Integer> outbox = new ConcurrentLinkedQueue<>(List.of(1, 2, 3));
        private final Set<Integer> shipped = ConcurrentHashMap.newKeySet();

        private boolean ship(Instance instance) throws InterruptedException {
            Consumer<Integer> take = instance.guard("taken", outbox::remove);
            Deque<Integer> open = new ArrayDeque<>(outbox);
            while (!open.isEmpty()) {
                Thread.sleep(500);
                int order = open.remove();
                try (Jedis client =
                        new Jedis(HostAndPort.from(instance.properties().getProperty("redis.nodes")))) {
                    client.set("last", "order-" + order);
                    shipped.add(order);
                } catch (JedisException failed) {
                    open.add(order);
                }
                take.accept(order);
            }
            return true;
        }

        @ExploreTest
        void test(World world) {
            world.application("shipper", 1, instance -> {
                ExecutorService thread = Executors.newSingleThreadExecutor();
                Future<?> unusedResult = thread.submit(() -> ship(instance));
                return thread::shutdownNow;
            });
            world.await().until("all orders are shipped", () -> shipped.size() == 3);
        }
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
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
