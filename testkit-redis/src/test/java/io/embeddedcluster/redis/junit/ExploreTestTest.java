package io.embeddedcluster.redis.junit;

import static io.embeddedcluster.redis.junit.Explorations.ONLY_WARN;
import static io.embeddedcluster.redis.junit.Explorations.WITHOUT_WORKERS;
import static io.embeddedcluster.redis.junit.Explorations.cases;
import static io.embeddedcluster.redis.junit.Explorations.counts;
import static io.embeddedcluster.redis.junit.Explorations.failures;
import static io.embeddedcluster.redis.junit.Explorations.file;
import static io.embeddedcluster.redis.junit.Explorations.retrying;
import static io.embeddedcluster.redis.junit.Explorations.run;
import static io.embeddedcluster.redis.junit.Explorations.summary;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.SetParams;

/** Explorations with Redis alone. The corpus in {@code testkit-examples} shows what they find. */
@Timeout(300)
@Tag("explores")
@Tag("comparison")
class ExploreTestTest {

    @Test
    void findHasItsFactsAndCodeThatRepeatsItAndIsReportedOnce() throws IOException {
        EngineExecutionResults results = run(CounterTestCase.class);

        assertThat(failures(results))
                .singleElement()
                .satisfies(failure -> assertThat(failure.getMessage())
                        .startsWith("""
WRONG  Key count has "2", and "1" without faults.
  Fault  Just after INCR of key count (call 1), the answer of redis-1 was lost with its connection.
""")
                        .containsSubsequence(
                                "\n  Then   ",
                                "INCR of key count came twice, and once without faults.",
                                "\n  Test   ExploreTestTest.java:",
                                " [count] expected: \"1\" but was: \"2\".",
                                "\n  Cure   ",
                                "/mistakes.html#a-write-is-done-twice",
                                "\n  Again  To repeat it",
                                "world.faults().at(\"INCR of key count\").onCall(1).inject(\"lose-answer\");",
                                "\n  Page   file:"));
        assertThat(summary(results))
                .contains("  bug: lose-answer [1]\n", "  bug like an earlier case: close-after [1]");
        assertThat(failures(run(RepeatingTestCase.class)))
                .singleElement()
                .asString()
                .contains("but was: \"2\"");
        JsonObject file = file(results);
        assertThat(file.keySet())
                .containsExactly(
                        "format", "version", "test", "shard", "runs", "millis", "remarks", "untriedKinds", "cases");
        assertThat(file.get("version").getAsInt()).isOne();
        assertThat(file.getAsJsonArray("cases").get(0).toString())
                .startsWith(
                        "{\"name\":\"lose-answer at the middle INCR of key count\",\"faults\":[{\"moment\":\"INCR of key count\",\"call\":1,\"fault\":\"lose-answer\"}],\"result\":\"FOUND\",\"failure\":\"WRONG  Key count ");
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class CounterTestCase {
        @ExploreTest(except = {"late", "outage", "GET", "restart"})
        void test(RedisCluster redis) {
            counts(redis);
        }
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class RepeatingTestCase {
        @Test
        void test(World world, RedisCluster redis) {
            world.faults().at("INCR of key count").onCall(1).inject("lose-answer");
            counts(redis);
        }
    }

    @Test
    void causeNamesTheWriteThatAKillHasLeftBehind() {
        assertThat(summary(run(MarkingTestCase.class, "embeddedcluster.explore.seconds=1", ONLY_WARN)))
                .contains(
                        "List done lacks \"coat\"",
                        "worker had already made SET of key mark",
                        "#a-mark-hides-undone-work");
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class MarkingTestCase {
        @ExploreTest(except = "START")
        void test(World world) {
            Effects<String> done = world.effects("done");
            world.application("worker", 1, instance -> {
                Jedis client = new Jedis(HostAndPort.from(instance.properties().getProperty("redis.nodes")));
                Thread worker = new Thread(() -> {
                    if (client.set("mark", "", SetParams.setParams().nx()) != null) {
                        done.by(instance).add("coat");
                    }
                });
                worker.start();
                return () -> {
                    worker.join();
                    client.close();
                };
            });
            world.await().atMost(Duration.ofSeconds(5)).until("the work is done", () -> done.count() > 0);
        }
    }

    @Test
    void exceptMayNameAFaultForWhichTheTestEndsTooSoon() throws IOException {
        EngineExecutionResults results = run(EndsDuringItsEffectTestCase.class, WITHOUT_WORKERS);

        assertThat(failures(results)).isEmpty();
        assertThat(cases(results)).isNotEmpty().noneMatch(name -> name.contains("kill-instance-after"));
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class EndsDuringItsEffectTestCase {
        private final CompletableFuture<String> order = new CompletableFuture<>();
        private final CompletableFuture<String> mailed = new CompletableFuture<>();
        private final CompletableFuture<Boolean> answer = new CompletableFuture<>();

        @ExploreTest(except = "add-instance", seconds = 1)
        void test(World world) {
            world.application("mailer", 1, instance -> {
                Consumer<String> mail = instance.guard("mailed", item -> {
                    mailed.complete(item);
                    answer.join();
                });
                new Thread(() -> mail.accept(order.join())).start();
                return () -> {};
            });
            order.complete("coat");
            world.await().until("the mail is sent", mailed::isDone);
        }

        @AfterEach
        void answer() {
            answer.complete(true);
        }
    }

    @Test
    void runHasNoFindingOfACheckThatTheTestHasNotAskedFor() {
        assertThat(failures(run(FilterTestCase.class, WITHOUT_WORKERS))).allMatch(ExploreTestTest::isWithoutResult);
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class FilterTestCase {
        @ExploreTest(seconds = 1)
        void test(World world, RedisClient client) {
            client.rpush("orders", "coat", "hat");
            world.effects("mailed").add(client.lpop("orders"));
            client.lpop("orders");
        }

        @AfterEach
        void hasNoFindings(World world) {
            assertThat(world.history().findings()).isEmpty();
        }
    }

    @Test
    void correctApplicationWithRandomKeysPassesAndShardsDivideItsCases() throws IOException {
        EngineExecutionResults whole = run(RandomKeyTestCase.class);
        List<String> all = cases(whole);
        List<String> parts = new ArrayList<>(cases(run(RandomKeyTestCase.class, "embeddedcluster.explore.shard=1/2")));
        parts.addAll(cases(run(RandomKeyTestCase.class, "embeddedcluster.explore.shard=2/2")));

        assertThat(failures(whole)).isEmpty();
        assertThat(summary(whole))
                .contains("\nSADD\n  passed: lose-answer [1]")
                .contains(" 0 not judged, 0 not tried.");
        assertThat(parts).containsExactlyInAnyOrderElementsOf(all);
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class RandomKeyTestCase {
        @ExploreTest(except = {"late", "outage"})
        void test(RedisCluster redis) {
            String key = UUID.randomUUID().toString().replaceAll("\\d", "x");
            retrying(redis, client -> assertThat(client.sadd(key, "coat")).isLessThan(2));
        }
    }

    @Test
    void runsOverlapIfTheMethodAllowsIt() {
        String prefix = "junit.jupiter.execution.parallel.";
        EngineExecutionResults results = run(
                ParallelTestCase.class,
                WITHOUT_WORKERS,
                prefix + "enabled=true",
                prefix + "config.strategy=fixed",
                prefix + "config.fixed.parallelism=3");

        assertThat(failures(results)).singleElement().asString().contains("but was: \"2\"");
        assertThat(summary(results))
                .contains(" 2 with a bug, ", "  bug like an earlier case: ", "  passed: lose-request [1]");
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class ParallelTestCase {
        private static final AtomicInteger RUNS = new AtomicInteger();
        private static final CountDownLatch OVERLAP = new CountDownLatch(2);

        @ExploreTest(except = {"late", "outage", "GET", "restart", "then"})
        @Execution(ExecutionMode.CONCURRENT)
        void test(RedisCluster redis) throws InterruptedException {
            if (RUNS.incrementAndGet() > 2) {
                OVERLAP.countDown();
                OVERLAP.await();
            }
            counts(redis);
        }
    }

    @Test
    void errorThatReachesTheTestAndWaitThatIsTooShortAreNoFinds() {
        EngineExecutionResults direct = run(DirectTestCase.class);
        EngineExecutionResults asValue = run(ErrorAsValueTestCase.class, WITHOUT_WORKERS);
        EngineExecutionResults hasty = run(HastyTestCase.class);

        assertThat(failures(direct)).allMatch(ExploreTestTest::isWithoutResult);
        assertThat(summary(direct)).contains("the fault hit the test or its input: lose-answer [1]");
        assertThat(failures(asValue)).allMatch(ExploreTestTest::isWithoutResult);
        assertThat(summary(asValue)).contains("no rule shows a bug: lose-answer [1]");
        assertThat(failures(hasty)).isEmpty();
        assertThat(summary(hasty)).contains("passed: outage [1]");
    }

    private static boolean isWithoutResult(Throwable failure) {
        return String.valueOf(failure.getMessage()).contains("no case could be judged");
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class DirectTestCase {
        @ExploreTest(except = {"late", "outage"})
        void test(RedisClient client) {
            assertThat(client.incr("count")).isOne();
        }
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class ErrorAsValueTestCase {
        @ExploreTest(seconds = 1)
        void test(RedisClient client) {
            assertThat(isStored(client)).isTrue();
        }

        private static boolean isStored(RedisClient client) {
            try {
                return client.sadd("cart", "coat") == 1;
            } catch (JedisException failed) {
                return false;
            }
        }
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class HastyTestCase {
        @ExploreTest(except = {"answer", "close", "request", "restart", "long-", "-of-"})
        void test(RedisCluster redis) {
            redis.await().atMost(Duration.ofSeconds(2)).until("the key is set", () -> {
                try (Jedis client = new Jedis(HostAndPort.from(redis.addresses()))) {
                    return client.sadd("cart", "coat") >= 0;
                } catch (JedisException failed) {
                    return false;
                }
            });
        }
    }

    @Test
    void lostWriteOfTheTestItselfIsNoFind() {
        EngineExecutionResults results = run(SetupTestCase.class, WITHOUT_WORKERS);

        assertThat(failures(results)).allMatch(ExploreTestTest::isWithoutResult);
        assertThat(summary(results)).contains("the fault hit the test or its input: lose-master [1]");
    }

    @EmbeddedRedis(config = {"appendonly=yes", "cluster-node-timeout=500"})
    static class SetupTestCase {
        @ExploreTest(
                seconds = 1,
                except = {"answer", "close", "lag", "GET", "fail-over", "move-slot"})
        void test(RedisCluster redis, RedisClusterClient client) {
            client.set("stock", "100");
            redis.await().isFullyReplicated();
            redis.await().isServed();
            assertThat(client.get("stock")).isEqualTo("100");
        }
    }

    @Test
    void subscriberThatLosesItsConnectionDoesNotDisturbTheOtherSubscribers() {
        EngineExecutionResults results = run(SubscribersTestCase.class, WITHOUT_WORKERS);

        assertThat(failures(results)).isEmpty();
        assertThat(summary(results)).contains("  passed: lose-message [");
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class SubscribersTestCase {
        @ExploreTest(seconds = 1, except = "PUBLISH")
        void test(RedisCluster redis, RedisClient client) {
            List<Jedis> subscribers = Stream.generate(() -> new Jedis(HostAndPort.from(redis.addresses())))
                    .limit(3)
                    .toList();
            subscribers.forEach(subscriber -> subscriber.sendCommand(Protocol.Command.SUBSCRIBE, "news"));
            assertThat(client.publish("news", "a sale")).isEqualTo(3);
            subscribers.forEach(Jedis::close);
        }
    }

    @Test
    void waitThatAFaultHasUsedUpIsNoFindAlthoughTheTestClosesItsApplication() {
        EngineExecutionResults results = run(ClosingTestCase.class, WITHOUT_WORKERS);

        assertThat(failures(results)).allMatch(ExploreTestTest::isWithoutResult);
        assertThat(summary(results)).contains("failed, and no rule shows a bug: very-late-answer [1]");
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class ClosingTestCase {
        @ExploreTest(
                seconds = 1,
                except = {"lose", "close", "outage", "restart", "loading", "request"})
        void test(RedisCluster redis) throws IOException {
            HostAndPort server = HostAndPort.from(redis.addresses());
            try (Socket application = new Socket(server.getHost(), server.getPort())) {
                application.getOutputStream().write("SADD cart coat\r\n".getBytes(StandardCharsets.UTF_8));
                CompletableFuture<Integer> answer = CompletableFuture.supplyAsync(() -> firstByte(application));
                try {
                    redis.await().atMost(Duration.ofSeconds(4)).until("the answer has come", answer::isDone);
                } finally {
                    // The application ends only after the fault.
                    redis.await().atMost(Duration.ofSeconds(30)).until("the application has ended", answer::isDone);
                }
            }
        }

        private static int firstByte(Socket socket) {
            try {
                return socket.getInputStream().read();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Test
    void badInputGetsOneSentence() {
        assertThat(failures(run(FailingTestCase.class, WITHOUT_WORKERS)))
                .singleElement()
                .satisfies(failure -> assertThat(failure.getSuppressed())
                        .anyMatch(note -> note.getMessage().startsWith("The test fails without any fault")));
        assertThat(failures(run(FlakyTestCase.class, WITHOUT_WORKERS)))
                .singleElement()
                .satisfies(failure -> assertThat(failure.getSuppressed())
                        .anyMatch(note -> note.getMessage().startsWith("The test fails now and then")));
        assertThat(failures(run(IdleTestCase.class)))
                .singleElement()
                .asString()
                .contains("the test has no moment for a fault");
        assertThat(failures(run(BusyTestCase.class, WITHOUT_WORKERS)))
                .singleElement()
                .asString()
                .contains("the test has 101000 requests and effects (expected: at most 100000; ");
        assertThat(failures(run(MisspeltTestCase.class)))
                .singleElement()
                .asString()
                .contains("except: \"meteor\" (expected: ");
        assertThat(failures(run(IdleTestCase.class, "embeddedcluster.explore.shard=3/2")))
                .singleElement()
                .asString()
                .contains("shard: 3/2 (expected: ");
        assertThat(failures(run(IdleTestCase.class, "embeddedcluster.explore.seconds=soon")))
                .singleElement()
                .asString()
                .contains("seconds: soon (expected: ");
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class FailingTestCase {
        @ExploreTest
        void test(RedisClient client) {
            assertThat(client.exists("cart")).isTrue();
        }
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class FlakyTestCase {
        private static final AtomicInteger RUNS = new AtomicInteger();

        @ExploreTest
        void test(RedisClient client) {
            assertThat(client.incrBy("count", RUNS.incrementAndGet() % 2)).isOne();
        }
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class IdleTestCase {
        @ExploreTest
        void test(RedisCluster redis) {
            assertThat(redis.nodes()).hasSize(1);
        }
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class BusyTestCase {
        @ExploreTest
        void test(RedisCluster redis) {
            try (Jedis client = new Jedis(
                    HostAndPort.from(redis.addresses()),
                    DefaultJedisClientConfig.builder().socketTimeoutMillis(0).build())) {
                Pipeline pipeline = client.pipelined();
                // One large batch would keep the event loop from the clusters of other tests.
                for (int batch = 0; batch < 1_010; batch++) {
                    IntStream.range(0, 100).forEach(count -> pipeline.incr("count"));
                    assertThat(pipeline.syncAndReturnAll()).hasSize(100);
                }
            }
        }
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class MisspeltTestCase {
        @ExploreTest(except = "meteor")
        void test(RedisCluster redis) {
            counts(redis);
        }
    }
}
