package io.embeddedcluster.redis.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.exceptions.JedisException;

/** Explorations with Redis alone. The corpus in {@code testkit-examples} shows what they find. */
@Timeout(300)
@Tag("slow")
class ExploreTestTest {

    private static EngineExecutionResults run(Class<?> testCase, String... settings) {
        EngineTestKit.Builder builder = EngineTestKit.engine("junit-jupiter").selectors(selectClass(testCase));
        Stream.of(settings)
                .map(setting -> setting.split("=", 2))
                .forEach(setting -> builder.configurationParameter(setting[0], setting[1]));
        return builder.execute();
    }

    private static List<Throwable> failures(EngineExecutionResults results) {
        return results.allEvents().failed().stream()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class)
                        .getThrowable()
                        .orElseThrow())
                .toList();
    }

    private static String summary(EngineExecutionResults results) {
        return results.containerEvents().reportingEntryPublished().stream()
                .map(event -> event.getRequiredPayload(ReportEntry.class)
                        .getKeyValuePairs()
                        .get("exploration"))
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow();
    }

    private static JsonObject file(EngineExecutionResults results) throws IOException {
        return JsonParser.parseString(
                        Files.readString(Path.of(summary(results).replaceAll("(?s).*File for tools: ", ""))))
                .getAsJsonObject();
    }

    private static List<String> cases(EngineExecutionResults results) throws IOException {
        return file(results).getAsJsonArray("cases").asList().stream()
                .map(each -> each.getAsJsonObject().get("name").getAsString())
                .toList();
    }

    /** Repeats a command after an error, as many applications do. */
    private static void retrying(RedisCluster redis, Consumer<Jedis> command) {
        redis.await().until("the command has succeeded", () -> {
            try (Jedis client = new Jedis(HostAndPort.from(redis.addresses()))) {
                command.accept(client);
                return true;
            } catch (JedisException failed) {
                return false;
            }
        });
    }

    private static void counts(RedisCluster redis) {
        retrying(redis, client -> client.incr("count"));
        retrying(redis, client -> assertThat(client.get("count")).as("count").isEqualTo("1"));
    }

    @Test
    void findHasThreeLinesAndCodeThatRepeatsItAndIsReportedOnce() throws IOException {
        EngineExecutionResults results = run(CounterTestCase.class);

        assertThat(failures(results))
                .singleElement()
                .satisfies(
                        failure -> assertThat(failure.getMessage().lines())
                                .satisfiesExactly(
                                        line -> assertThat(line)
                                                .startsWith("[count] expected: \"1\" but was: \"2\". Found in run 3"),
                                        line -> assertThat(line)
                                                .isEqualTo(
                                                        "Fault: just after INCR of key count (call 1), the answer of redis-1 was lost with its connection."),
                                        line -> assertThat(line).startsWith("Cause: "),
                                        line -> assertThat(line).isEmpty(),
                                        line -> assertThat(line).startsWith("To repeat it"),
                                        line -> assertThat(line).isEmpty(),
                                        line -> assertThat(line)
                                                .isEqualTo(
                                                        "world.faults().at(\"INCR of key count\").onCall(1).inject(\"lose-answer\");")));
        assertThat(summary(results))
                .contains("  failed: lose-answer [1]\n", "  failed like an earlier case: close-after [1]");
        assertThat(failures(run(RepeatingTestCase.class)))
                .singleElement()
                .asString()
                .contains("but was: \"2\"");
        JsonObject file = file(results);
        assertThat(file.keySet()).containsExactly("format", "version", "test", "shard", "runs", "millis", "cases");
        assertThat(file.get("version").getAsInt()).isOne();
        assertThat(file.getAsJsonArray("cases").get(0).toString())
                .startsWith(
                        "{\"name\":\"lose-answer at the middle INCR of key count\",\"faults\":[{\"moment\":\"INCR of key count\",\"call\":1,\"fault\":\"lose-answer\"}],\"result\":\"FOUND\",\"failure\":\"[count] ");
    }

    @EmbeddedRedis(cluster = false)
    static class CounterTestCase {
        @ExploreTest(except = {"late", "outage", "GET", "restart"})
        void test(RedisCluster redis) {
            counts(redis);
        }
    }

    @EmbeddedRedis(cluster = false)
    static class RepeatingTestCase {
        @Test
        void test(World world, RedisCluster redis) {
            world.faults().at("INCR of key count").onCall(1).inject("lose-answer");
            counts(redis);
        }
    }

    @Test
    void correctApplicationWithRandomKeysPassesAndShardsDivideItsCases() throws IOException {
        EngineExecutionResults whole = run(RandomKeyTestCase.class);
        List<String> parts = new ArrayList<>(cases(run(RandomKeyTestCase.class, "embeddedcluster.explore.shard=1/2")));
        parts.addAll(cases(run(RandomKeyTestCase.class, "embeddedcluster.explore.shard=2/2")));

        assertThat(failures(whole)).isEmpty();
        assertThat(summary(whole))
                .contains("\nSADD\n  passed: lose-answer [1]")
                .doesNotContain("not reached", "not tried");
        assertThat(parts).containsExactlyInAnyOrderElementsOf(cases(whole));
    }

    @EmbeddedRedis(cluster = false)
    static class RandomKeyTestCase {
        @ExploreTest(except = {"late", "outage"})
        void test(RedisCluster redis) {
            String key = UUID.randomUUID().toString().replaceAll("\\d", "x");
            retrying(redis, client -> assertThat(client.sadd(key, "coat")).isLessThan(2));
        }
    }

    @Test
    void errorThatReachesTheTestAndWaitThatIsTooShortAreNoFinds() {
        EngineExecutionResults direct = run(DirectTestCase.class);
        EngineExecutionResults hasty = run(HastyTestCase.class);

        assertThat(failures(direct)).isEmpty();
        assertThat(summary(direct)).contains("the error reached the test's own call: lose-answer [1]");
        assertThat(failures(hasty)).isEmpty();
        assertThat(summary(hasty)).contains("the test judged before the application had finished: outage [1]");
    }

    @EmbeddedRedis(cluster = false)
    static class DirectTestCase {
        @ExploreTest(except = {"late", "outage"})
        void test(RedisClient client) {
            assertThat(client.incr("count")).isOne();
        }
    }

    @EmbeddedRedis(cluster = false)
    static class HastyTestCase {
        @ExploreTest(except = {"answer", "close", "lose", "restart"})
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
    void badInputGetsOneSentence() {
        assertThat(failures(run(FailingTestCase.class)))
                .singleElement()
                .satisfies(failure -> assertThat(failure.getSuppressed())
                        .anyMatch(note -> note.getMessage().startsWith("The test fails without any fault")));
        assertThat(failures(run(FlakyTestCase.class)))
                .singleElement()
                .satisfies(failure -> assertThat(failure.getSuppressed())
                        .anyMatch(note -> note.getMessage().startsWith("The test fails now and then")));
        assertThat(failures(run(IdleTestCase.class)))
                .singleElement()
                .asString()
                .contains("the test has no moment for a fault");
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
        assertThat(failures(run(HoldingTestCase.class)))
                .singleElement()
                .asString()
                .contains("a static field or a @BeforeAll method has the cluster");
    }

    @EmbeddedRedis(cluster = false)
    static class FailingTestCase {
        @ExploreTest
        void test(RedisClient client) {
            assertThat(client.exists("cart")).isTrue();
        }
    }

    @EmbeddedRedis(cluster = false)
    static class FlakyTestCase {
        private static final AtomicInteger RUNS = new AtomicInteger();

        @ExploreTest
        void test(RedisClient client) {
            assertThat(client.incrBy("count", RUNS.incrementAndGet() % 2)).isOne();
        }
    }

    @EmbeddedRedis(cluster = false)
    static class IdleTestCase {
        @ExploreTest
        void test(RedisCluster redis) {
            assertThat(redis.nodes()).hasSize(1);
        }
    }

    @EmbeddedRedis(cluster = false)
    static class MisspeltTestCase {
        @ExploreTest(except = "meteor")
        void test(RedisCluster redis) {
            counts(redis);
        }
    }

    @EmbeddedRedis(cluster = false)
    static class HoldingTestCase {
        @RedisResource
        private static RedisCluster redis;

        @ExploreTest
        void test() {
            counts(redis);
        }
    }
}
