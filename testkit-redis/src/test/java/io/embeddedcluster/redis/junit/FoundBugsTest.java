package io.embeddedcluster.redis.junit;

import static io.embeddedcluster.redis.junit.Explorations.ONLY_WARN;
import static io.embeddedcluster.redis.junit.Explorations.counts;
import static io.embeddedcluster.redis.junit.Explorations.retrying;
import static io.embeddedcluster.redis.junit.Explorations.run;
import static io.embeddedcluster.redis.junit.Explorations.summary;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.SetParams;

/** A bug is found however its test waits and fails, and whatever else the application does. */
@Timeout(300)
@Tag("explores")
@Tag("comparison")
class FoundBugsTest {
    private static final String ONLY_LOST_ANSWERS =
            "embeddedcluster.explore.except=close,late,outage,request,restart,stall,loading,then,GET,alive";

    private static String explore(Class<?> testCase) {
        return summary(run(testCase, ONLY_WARN, ONLY_LOST_ANSWERS));
    }

    @ParameterizedTest
    @ValueSource(classes = {GaugeTestCase.class, FutureTestCase.class, LatchTestCase.class})
    void lossIsFoundBehindAnyWait(Class<?> testCase) {
        assertThat(explore(testCase))
                .contains(
                        "  bug: lose-answer [2]",
                        "Message \"hat\" was taken from orders for client #1, but the answer never left the server");
    }

    static class GaugeTestCase extends Shop {
        @ExploreTest(except = "SET")
        void test(RedisCluster redis) {
            every(Duration.ofSeconds(2), client -> client.set("gauge", Integer.toString(shipped.size())));
            popAndShip(() -> {});
            redis.await().until("all orders are shipped", () -> shipped.containsAll(ORDERS));
        }
    }

    static class FutureTestCase extends Shop {
        @ExploreTest
        void test() throws Exception {
            CompletableFuture<Boolean> done = new CompletableFuture<>();
            popAndShip(() -> done.complete(true));
            assertThat(done.get(15, TimeUnit.SECONDS)).isTrue();
        }
    }

    static class LatchTestCase extends Shop {
        @ExploreTest
        @Timeout(10)
        void test() throws InterruptedException {
            CountDownLatch done = new CountDownLatch(1);
            popAndShip(done::countDown);
            done.await();
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {HeartbeatTestCase.class, OwnExceptionTestCase.class})
    void doubleCountIsAViolation(Class<?> testCase) {
        assertThat(explore(testCase)).contains(" 1 with a bug, ", "Key count has \"2\", and \"1\" without faults");
    }

    static class HeartbeatTestCase extends Shop {

        @ExploreTest
        void test(RedisCluster redis) {
            every(Duration.ofMillis(200), client -> client.set("alive", "yes"));
            counts(redis);
        }
    }

    static class OwnExceptionTestCase extends Shop {
        @ExploreTest
        void test(RedisCluster redis) {
            retrying(redis, client -> {
                if (client.incr("count") != 1) {
                    throw new IllegalStateException("the connection has counted twice, which is an error");
                }
            });
        }
    }

    @Test
    void lockThatRefusesItsOnlyClientIsAViolation() {
        assertThat(explore(LockTestCase.class))
                .contains(" 1 with a bug, ", "had already made SET of key lock", "#an-own-write-looks-foreign");
    }

    static class LockTestCase extends Shop {
        @ExploreTest(except = "DEL")
        void test(RedisCluster redis) {
            assertThat(lock()).as("held by another").isTrue();
            retrying(redis, client -> client.del("lock"));
        }

        private boolean lock() {
            try (Jedis client = connect()) {
                return client.set("lock", "me", SetParams.setParams().nx().ex(30)) != null;
            } catch (JedisException failed) {
                return lock();
            }
        }
    }

    @Test
    void lossThatDependsOnARaceIsFound() {
        assertThat(explore(RaceTestCase.class))
                .contains("bug: lose-answer")
                .containsPattern("The fault had ended \\d+ s earlier");
    }

    /** Every second error of the worker costs an order. */
    static class RaceTestCase extends Shop {

        /** It stands for chance, so the testkit must not see its state. */
        private static final PrimitiveIterator.OfInt ERRORS =
                IntStream.iterate(1, count -> count + 1).iterator();

        @ExploreTest
        void test(RedisCluster redis) {
            List<String> open = new CopyOnWriteArrayList<>(ORDERS);
            every(
                    Duration.ofMillis(100),
                    client -> open.stream().findFirst().ifPresent(order -> {
                        open.remove(order);
                        try {
                            client.sadd("shipped", order);
                            shipped.add(order);
                        } catch (JedisException failed) {
                            if (ERRORS.nextInt() % 2 == 0) {
                                open.add(order);
                            }
                        }
                    }));
            redis.await()
                    .atMost(Duration.ofSeconds(10))
                    .until("all orders are shipped", () -> shipped.containsAll(ORDERS));
        }
    }

    @Test
    void twoBugsBehindOneWaitAreTwoFinds() {
        assertFindsOfPopAndAdd(explore(TwoBugsTestCase.class));
    }

    private static void assertFindsOfPopAndAdd(String summary) {
        assertThat(summary.lines().filter(line -> line.startsWith("  Fault  ")))
                .anyMatch(line -> line.contains("LPOP"))
                .anyMatch(line -> line.contains("SADD"))
                .hasSize(2);
    }

    static class TwoBugsTestCase extends Shop {
        @ExploreTest(except = "HSET")
        void test(RedisCluster redis) {
            every(
                    Duration.ofMillis(100),
                    client -> Optional.ofNullable(client.lpop("orders")).ifPresent(order -> {
                        client.sadd("paid", order);
                        client.hset("parcels", order, "packed");
                        shipped.add(order);
                    }));
            redis.await()
                    .atMost(Duration.ofSeconds(10))
                    .until("all orders are shipped", () -> shipped.containsAll(ORDERS));
        }
    }

    @Test
    void lostMessageAndForgottenWriteAreTwoFindsAlthoughTheSameWorkIsUndone() {
        assertFindsOfPopAndAdd(summary(run(OneGapTestCase.class, ONLY_WARN)));
    }

    static class OneGapTestCase extends Shop {
        @ExploreTest(except = {"close", "late", "outage", "restart", "loading", "then", "SCARD"})
        void test(RedisCluster redis) {
            every(
                    Duration.ofMillis(100),
                    client ->
                            Optional.ofNullable(client.lpop("orders")).ifPresent(order -> client.sadd("paid", order)));
            try (Jedis reader = connect()) {
                redis.await()
                        .atMost(Duration.ofSeconds(10))
                        .until("all orders are paid", () -> reader.scard("paid") == ORDERS.size());
            }
        }
    }

    @Test
    void surplusIsAViolationAlthoughTheApplicationWorksOnButAHastyTestIsNot() {
        assertThat(summary(run(SurplusTestCase.class, ONLY_WARN)))
                .contains("  bug: kill-instance-after [2]", "List shipped has 5 values, and 3 without faults");
        assertThat(summary(run(HastyTestCase.class, ONLY_WARN)))
                .contains(" 0 with a bug, ", "passed: kill-instance-after [1, 2, 3]");
    }

    /** After each start, the worker ships all orders. */
    abstract static class Forgetful extends Shop {
        /** Changes only after an effect has ended, so that each run has the same moments. */
        private volatile int shippedCount;

        abstract void judge(List<String> seen);

        @ExploreTest(
                except = {"START", "IDLE", "unnoticed", "before", "pause", "add", "restart", "expire", "LRANGE", "then"
                })
        void test(World world) {
            world.application("shipper", 1, instance -> {
                Consumer<String> ship = instance.guard("shipped", shipped::add);
                Thread worker = new Thread(() -> {
                    try (Jedis client =
                            new Jedis(HostAndPort.from(instance.properties().getProperty("redis.nodes")))) {
                        for (String order : client.lrange("orders", 0, -1)) {
                            LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
                            ship.accept(order);
                            shippedCount = shipped.size();
                        }
                    }
                });
                worker.start();
                return worker::join;
            });
            world.await().until("enough orders are shipped", () -> shippedCount >= ORDERS.size());
            judge(List.copyOf(shipped));
        }
    }

    static class SurplusTestCase extends Forgetful {
        @Override
        void judge(List<String> seen) {
            assertThat(seen).doesNotHaveDuplicates();
        }
    }

    static class HastyTestCase extends Forgetful {
        @Override
        void judge(List<String> seen) {
            assertThat(seen).containsAll(ORDERS);
        }
    }

    @Test
    void duplicateIsAViolationAlthoughALesserWriteIsMissingAndAnotherComesLate() {
        assertThat(summary(run(UntidyTestCase.class, ONLY_WARN, "embeddedcluster.explore.except=SET")))
                .contains("  bug: kill-instance-after [2]");
    }

    /** Only the first start of the worker writes a receipt. A later start cleans up, a second after its work. */
    static class UntidyTestCase extends Restarted {
        @Override
        void work(Jedis client, Consumer<String> ship, boolean isFirstStart) throws InterruptedException {
            ORDERS.forEach(ship);
            if (isFirstStart) {
                client.set("receipt", "");
            }
            isDone = true;
            if (!isFirstStart) {
                TimeUnit.SECONDS.sleep(1);
                client.set("clean", "");
            }
        }

        @Override
        void judge(World world) {
            world.await().until("the work is done", () -> isDone);
            assertThat(shipped).doesNotHaveDuplicates();
        }
    }

    @Test
    void waitThatEndsWhileTheTestkitHoldsTheTestIsNoViolation() {
        assertThat(summary(run(ImpatientTestCase.class, ONLY_WARN)))
                .contains(" 0 with a bug, ", "passed: kill-instance-after [1, 2, 3]");
    }

    /** The test allows duplicates. But after a kill, the worker still works at the end of the wait. */
    static class ImpatientTestCase extends Restarted {
        @Override
        void work(Jedis client, Consumer<String> ship, boolean isFirstStart) throws InterruptedException {
            for (int round = 0; round < (isFirstStart ? 0 : 10); round++) {
                ship.accept(ORDERS.get(0));
                TimeUnit.MILLISECONDS.sleep(200);
            }
            ORDERS.forEach(ship);
            isDone = true;
        }

        @Override
        void judge(World world) {
            Awaitility.await()
                    .pollDelay(Duration.ZERO)
                    .atMost(Duration.ofMillis(1_500))
                    .until(() -> isDone);
        }
    }

    abstract static class Restarted extends Shop {
        volatile boolean isDone;

        abstract void work(Jedis client, Consumer<String> ship, boolean isFirstStart) throws InterruptedException;

        abstract void judge(World world);

        @ExploreTest(except = {"START", "IDLE", "unnoticed", "before", "pause", "add", "restart", "expire", "then"})
        void test(World world) {
            AtomicInteger starts = new AtomicInteger();
            Effects<String> effects = world.effects("shipped");
            world.application("shipper", 1, instance -> {
                boolean isFirstStart = starts.getAndIncrement() == 0;
                Thread worker = new Thread(() -> {
                    try (Jedis client =
                            new Jedis(HostAndPort.from(instance.properties().getProperty("redis.nodes")))) {
                        TimeUnit.MILLISECONDS.sleep(150);
                        work(client, effects.by(instance).andThen(shipped::add), isFirstStart);
                    } catch (InterruptedException killed) {
                        Thread.currentThread().interrupt();
                    }
                });
                worker.start();
                return worker::join;
            });
            judge(world);
        }
    }
}
