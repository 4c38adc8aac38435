package io.embeddedcluster.redis.junit;

import static io.embeddedcluster.redis.junit.Explorations.counts;
import static io.embeddedcluster.redis.junit.Explorations.failures;
import static io.embeddedcluster.redis.junit.Explorations.isWorker;
import static io.embeddedcluster.redis.junit.Explorations.retrying;
import static io.embeddedcluster.redis.junit.Explorations.run;
import static io.embeddedcluster.redis.junit.Explorations.summary;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestRule;
import io.embeddedcluster.internal.edge.RequestVerdict;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.ReportPages;
import io.embeddedcluster.world.junit.ExploreTest;
import io.embeddedcluster.world.junit.WorldResource;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Most runs take place in workers, and some in the test's own JVM. */
@Timeout(300)
@Tag("explores")
class WorkersTest {

    private static final String TWO = "embeddedcluster.explore.workers=2";

    private static List<String> invocations(EngineExecutionResults results) {
        return results.testEvents().started().stream()
                .map(event -> event.getTestDescriptor().getDisplayName())
                .toList();
    }

    @Test
    @Tag("slow")
    @Tag("versions")
    void findIsShownOnceInTheOwnJvm() throws IOException {
        EngineExecutionResults results = run(CounterTestCase.class, TWO);

        assertThat(invocations(results)).containsExactly("lose-answer at INCR of key count, call 1, again");
        assertThat(CounterTestCase.RUNS).hasSize(1);
        assertThat(failures(results)).singleElement().satisfies(failure -> {
            assertThat(failure.getCause()).isInstanceOf(AssertionError.class).hasMessageContaining("[count]");
            assertThat(failure.getSuppressed())
                    .anyMatch(note -> note.getMessage().contains("File with the whole journal: "));
        });
        assertThat(summary(results)).doesNotContain("The cases run", "not tried: lose-request");
        Path ofFind = pathAfter("  Page   ", failures(results).get(0).getMessage());
        assertThat(Files.readString(ofFind)).contains("class=\"without-faults\"");
        assertThat(ReportPages.facts(ofFind)).contains("\"HIT\",\"label\":\"lose-answer at INCR\"");
        int passedIndex = Explorations.cases(results).indexOf("lose-request at the middle INCR of key count");
        assertThat(Files.readString(pathAfter("Page: ", summary(results))))
                .contains("class=\"grid\"", "class=\"case-" + passedIndex + "\"");
    }

    private static Path pathAfter(String label, String text) {
        return Path.of(URI.create(text.substring(text.indexOf(label) + label.length())
                .lines()
                .findFirst()
                .orElseThrow()));
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class CounterTestCase {
        private static final List<RedisCluster> RUNS = new CopyOnWriteArrayList<>();

        @BeforeEach
        void noteRun(RedisCluster redis) {
            RUNS.add(redis);
        }

        @ExploreTest(except = {"GET", "close", "late", "restart", "then"})
        void test(RedisCluster redis) {
            counts(redis);
        }
    }

    @Test
    @Tag("comparison")
    void findDoesNotUseUpTheTimeOfTheOtherCases() {
        EngineExecutionResults results = run(SlowFindTestCase.class, "embeddedcluster.explore.workers=1");

        assertThat(summary(results)).contains(" s: 1 passed, 1 with a bug, 0 not judged, 0 not tried");
    }

    /** The run that shows the find lasts as long as the whole exploration may. */
    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class SlowFindTestCase {
        private static final int SECONDS = 3;

        @ExploreTest(
                seconds = SECONDS,
                except = {"GET", "close", "late", "outage", "restart", "loading", "then"})
        void test(RedisCluster redis) throws InterruptedException {
            TimeUnit.SECONDS.sleep(SECONDS);
            counts(redis);
        }
    }

    @Test
    @Tag("comparison")
    void greenTestRunsOnceAsAnOrdinaryTestUnlessItIsLong() {
        assertThat(invocations(run(QuickTestCase.class, TWO))).containsExactly("without faults");

        EngineExecutionResults results = run(PatientTestCase.class, TWO);

        assertThat(invocations(results)).containsExactly("without faults, in a worker");
        assertThat(failures(results)).isEmpty();
        assertThat(summary(results)).contains(" s: 3 passed, ");
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class QuickTestCase {
        @ExploreTest(except = {"late", "outage", "restart", "loading", "then"})
        void test(RedisCluster redis) {
            retrying(redis, client -> client.sadd("cart", "coat"));
        }
    }

    /** Its timer is longer than the deadline of the outer test. */
    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class PatientTestCase {
        @ExploreTest(except = {"late", "outage", "restart", "loading", "then"})
        void test(RedisCluster redis) throws InterruptedException {
            TimeUnit.SECONDS.sleep(301);
            assertThat(ClusterParts.of(redis).engine().journal().nowMicros())
                    .as("cluster time, which counts the jumps")
                    .isGreaterThan(TimeUnit.SECONDS.toMicros(150));
            retrying(redis, client -> client.sadd("cart", "coat"));
        }

        @AfterEach
        void runsOnlyBesideTheTest() {
            assertThat(isWorker()).isTrue();
        }
    }

    @Test
    @Tag("comparison")
    void findThatNeedsMinutesIsReportedFromItsWorker() {
        EngineExecutionResults results = run(LateBugTestCase.class, TWO);

        assertThat(invocations(results)).containsExactly("lose-answer at INCR of key count, call 1, in a worker");
        assertThat(failures(results)).singleElement().satisfies(failure -> {
            assertThat(failure).hasMessageContainingAll("but was: \"2\"", ".inject(\"lose-answer\");");
            assertThat(failure.getStackTrace())
                    .anyMatch(frame -> frame.getClassName().equals(LateBugTestCase.class.getName()));
            assertThat(failure.getSuppressed())
                    .extracting(Throwable::getMessage)
                    .anyMatch(note -> note.contains("So the testkit reports it from a worker"))
                    .anyMatch(note -> note.contains("File with the whole journal: "));
        });
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class LateBugTestCase {
        @ExploreTest(except = {"GET", "close", "late", "outage", "request", "restart", "loading", "then"})
        void test(RedisCluster redis) throws InterruptedException {
            TimeUnit.SECONDS.sleep(301);
            counts(redis);
        }
    }

    @Test
    @Tag("comparison")
    void longWaitIsNotRepeatedInRealTimeIfAllClocksHaveJumped() {
        assertThat(invocations(run(LostWorkTestCase.class, TWO)))
                .containsExactly("lose-request at RPUSH of key parcels, call 1, in a worker");
    }

    /** Another thread packs one parcel, and the test waits longer for it than a short run lasts. */
    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class LostWorkTestCase {
        @ExploreTest(except = {"LRANGE", "close", "late", "outage", "answer", "restart", "then"})
        void test(RedisCluster redis) {
            CompletableFuture<?> unusedPacking = CompletableFuture.runAsync(
                    () -> {
                        try (Jedis client = new Jedis(HostAndPort.from(redis.addresses()))) {
                            client.rpush("parcels", "coat");
                        }
                    },
                    Thread.ofPlatform()::start);
            Awaitility.await().atMost(Duration.ofSeconds(11)).untilAsserted(() -> {
                try (Jedis reader = new Jedis(HostAndPort.from(redis.addresses()))) {
                    assertThat(reader.lrange("parcels", 0, -1)).containsExactly("coat");
                }
            });
        }
    }

    @Test
    @Tag("comparison")
    void failureThatNeedsLateTimersIsNoFind() {
        EngineExecutionResults results = run(CountedSleepsTestCase.class, TWO, "embeddedcluster.explore.fail=none");

        assertThat(summary(results)).contains(" 0 with a bug", "but further runs did not confirm it");
    }

    /** After an error, the application counts short sleeps for 12 s. With long jumps, they would need three minutes. */
    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class CountedSleepsTestCase {
        @ExploreTest(except = {"answer", "close", "outage", "restart", "then"})
        void test(RedisCluster redis) throws InterruptedException {
            Instant deadline = Instant.now().plusSeconds(150);
            try (Jedis client = new Jedis(HostAndPort.from(redis.addresses()))) {
                client.sadd("cart", "coat");
            } catch (JedisException failed) {
                for (int count = 0; count < 2_000; count++) {
                    Thread.sleep(6);
                    assertThat(Instant.now()).isBefore(deadline);
                }
                retrying(redis, client -> client.sadd("cart", "coat"));
            }
        }
    }

    @Test
    @Tag("comparison")
    void workerThatEndsOrHangsCostsOneCase() {
        for (String end : List.of("exit", "memory", "hang")) {
            EngineExecutionResults results = run(FatalTestCase.class, TWO, FatalTestCase.END + "=" + end);

            assertThat(failures(results)).isEmpty();
            assertThat(summary(results))
                    .contains(
                            "  no result: lose-answer [1]\n",
                            "  passed: lose-request [1]",
                            "The case lose-answer at SADD of key cart, call 1 has no result, because its "
                                    + switch (end) {
                                        case "exit" -> "worker has ended with status 7.";
                                        case "memory" -> "worker has run out of memory.";
                                        default -> "test has not ended";
                                    });
        }
    }

    @Test
    @Tag("comparison")
    void exceptionOfANodeInAWorkerFailsTheTest() {
        assertThat(failures(run(DefectTestCase.class, TWO)))
                .anySatisfy(failure -> assertThat(failure).hasStackTraceContaining("a planted defect"));
    }

    /** A rule at the edge runs on the thread of the node. It throws its exception only in a worker, and only after a fault. */
    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class DefectTestCase {
        @ExploreTest(except = {"close", "late", "outage", "restart", "loading", "then"})
        void test(RedisCluster redis) {
            boolean isDue = isWorker() && !redis.faults().active().isEmpty();
            Runnable unusedRemoval = ClusterParts.of(redis)
                    .engine()
                    .edges()
                    .install("a defect", node -> new RequestRule() {
                        @Override
                        public RequestVerdict onRequest(EdgeRequest request) {
                            if (isDue) {
                                throw new IllegalStateException("a planted defect");
                            }
                            return RequestVerdict.PASS;
                        }
                    });
            retrying(redis, client -> client.sadd("cart", "coat"));
        }
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class FatalTestCase {
        private static final String END = "fatal.end";

        @RegisterExtension
        private final BeforeEachCallback setup =
                context -> end = context.getConfigurationParameter(END).orElseThrow();

        private String end;

        @ExploreTest(except = {"close", "late", "outage", "restart", "loading", "then"})
        void test(RedisCluster redis) {
            redis.await().until("the cart has the coat", () -> {
                try (Jedis client = new Jedis(HostAndPort.from(redis.addresses()))) {
                    return client.sadd("cart", "coat") == 1 || die();
                } catch (JedisException failed) {
                    return false;
                }
            });
        }

        @SuppressWarnings("SystemExitOutsideMain") // as an application can
        private boolean die() {
            if (end.equals("exit")) {
                System.exit(7);
            }
            return end.equals("memory")
                    ? new long[Integer.MAX_VALUE].length > 0
                    : new CompletableFuture<Boolean>().join();
        }
    }

    @Test
    @Tag("comparison")
    void classThatKeepsItsClusterIsExploredWhenItHasEnded() {
        for (Class<?> testCase : List.of(StaticFieldTestCase.class, PerClassTestCase.class)) {
            EngineExecutionResults results = run(testCase, TWO);

            results.testEvents()
                    .assertStatistics(tests -> tests.started(2).succeeded(1).failed(1));
            assertThat(failures(results)).singleElement().asString().contains("but was: \"2\".", "Found  in run ");
            assertThat(summary(results)).contains("TestCase#test: ").doesNotContain("The cases run");
        }
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class StaticFieldTestCase {
        @WorldResource
        private static RedisCluster redis;

        @BeforeAll
        static void fill() {
            retrying(redis, client -> client.set("count", "0"));
        }

        @ExploreTest(except = {"GET", "close", "late", "outage", "request", "restart", "loading", "then"})
        void test() {
            counts(redis);
        }
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class PerClassTestCase {
        private int runCount;

        @ExploreTest(except = {"GET", "close", "late", "outage", "request", "restart", "loading", "then"})
        void test(RedisCluster redis) {
            assertThat(++runCount).isOne();
            counts(redis);
        }
    }

    @Test
    @Tag("comparison")
    void methodAfterAllTestsSeesAllRunsUnlessTheUserAsksForWorkers() {
        EngineExecutionResults inOwnJvm = run(TallyTestCase.class);

        assertThat(TallyTestCase.TALLIES).containsExactly(3);
        assertThat(summary(inOwnJvm))
                .contains("The cases run one at a time, in real time, because the class has an @AfterAll method");

        EngineExecutionResults inWorkers = run(TallyTestCase.class, TWO);

        assertThat(TallyTestCase.TALLIES).containsExactly(3, 1);
        assertThat(summary(inWorkers)).contains(" s: 1 passed, ").doesNotContain("The cases run");
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class TallyTestCase {
        private static final List<Integer> TALLIES = new CopyOnWriteArrayList<>();
        private static final List<RedisCluster> RUNS = new CopyOnWriteArrayList<>();

        @ExploreTest(except = {"close", "late", "outage", "request", "restart", "loading", "then"})
        void test(RedisCluster redis) {
            RUNS.add(redis);
            retrying(redis, client -> client.sadd("cart", "coat"));
        }

        @AfterAll
        static void tally() {
            TALLIES.add(RUNS.size());
            RUNS.clear();
        }
    }

    @Test
    @Tag("slow")
    void wrongSettingsAreRefused() {
        String prefix = "embeddedcluster.explore.";

        assertThat(failures(run(QuickTestCase.class, prefix + "workers=many")).get(0))
                .hasMessageContaining("workers: many (expected: 0 to 64)");
        assertThat(failures(run(QuickTestCase.class, prefix + "time=fast")).get(0))
                .hasMessageContaining("time: fast (expected: skipped or real)");
        assertThat(failures(run(QuickTestCase.class, prefix + "time=skipped", prefix + "workers=0"))
                        .get(0))
                .hasMessageContaining("time: skipped with 0 workers (expected: ");
    }
}
