package io.embeddedcluster.redis.junit;

import static io.embeddedcluster.redis.junit.Explorations.WITHOUT_WORKERS;
import static io.embeddedcluster.redis.junit.Explorations.counts;
import static io.embeddedcluster.redis.junit.Explorations.failures;
import static io.embeddedcluster.redis.junit.Explorations.retrying;
import static io.embeddedcluster.redis.junit.Explorations.run;
import static io.embeddedcluster.redis.junit.Explorations.summaries;
import static io.embeddedcluster.redis.junit.Explorations.summary;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.junit.ExploreTest;
import io.embeddedcluster.world.junit.WorldResource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import redis.clients.jedis.RedisClient;

/** The setting that explores ordinary tests. */
@Timeout(300)
@Tag("explores")
@Tag("slow")
class ExploreSwitchTest {

    private static final String ON = "embeddedcluster.explore=true";
    private static final String BRIEFLY = "embeddedcluster.explore.seconds=1";

    @Test
    void testsRunAsUsualAndAreExploredAfterTheirClass() {
        EngineExecutionResults results = run(ShopTestCase.class, ON, BRIEFLY);

        results.testEvents()
                .assertStatistics(tests -> tests.succeeded(3).failed(2).aborted(0));
        assertThat(results.testEvents()
                        .failed()
                        .map(event -> event.getTestDescriptor().getDisplayName()))
                .containsExactly("aCounts[exploration]", "bNeedsTheFirstTest[exploration]");
        assertThat(failures(results)).first().satisfies(failure -> {
            assertThat(failure).hasMessageContaining("\n  Fault  Just after INCR of key count (call 1), ");
            assertThat(failure.getSuppressed())
                    .anyMatch(note -> note.getMessage().contains("ShopTestCase#aCounts has found this failure"));
        });
        assertThat(summaries(results))
                .satisfiesExactly(
                        summary -> assertThat(summary).contains("#aCounts: ", "  bug: lose-answer [1]"),
                        summary -> assertThat(summary)
                                .contains(
                                        "#bNeedsTheFirstTest: not explored, because the test cannot be repeated from a known state",
                                        "but was: null"),
                        summary -> assertThat(summary)
                                .contains("#cIsIdle: not explored, because the test has no moment for a fault"));
    }

    @Test
    void nothingIsExploredWithoutTheSetting() {
        EngineExecutionResults results = run(ShopTestCase.class);

        assertThat(failures(results)).isEmpty();
        assertThat(summaries(results)).isEmpty();
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class ShopTestCase {
        @WorldResource
        private static RedisCluster redis;

        @Test
        void aCounts() {
            counts(redis);
        }

        @Test
        void bNeedsTheFirstTest(RedisClient client) {
            assertThat(client.get("count")).isEqualTo("1");
        }

        @Test
        void cIsIdle() {
            assertThat(redis.nodes()).hasSize(1);
        }
    }

    @Test
    void eachFindIsAFailureWithItsOwnJournalAndPage() throws IOException {
        Throwable[] finds = failures(run(TwoBugsTestCase.class, ON)).toArray(Throwable[]::new);

        assertThat(finds).hasSize(2);
        List<String> faults = after("  Fault  ", finds);
        List<String> journals = after(
                "File with the whole journal: ",
                Stream.of(finds)
                        .flatMap(find -> Stream.of(find.getSuppressed()))
                        .toArray(Throwable[]::new));

        assertThat(after("  Page   ", finds)).hasSize(2).doesNotHaveDuplicates();
        assertThat(journals).hasSize(2).doesNotHaveDuplicates();
        for (int index = 0; index < 2; index++) {
            assertThat(Files.readString(Path.of(journals.get(index))))
                    .contains(faults.get(index).contains("coats") ? "coats" : "hats");
        }
    }

    private static List<String> after(String label, Throwable... failures) {
        return Stream.of(failures)
                .flatMap(each -> each.getMessage().lines())
                .filter(line -> line.startsWith(label))
                .map(line -> line.substring(label.length()))
                .toList();
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class TwoBugsTestCase {
        @Test
        void counts(RedisCluster redis, RedisClient reader) {
            retrying(redis, client -> client.incr("coats"));
            retrying(redis, client -> client.incr("hats"));

            assertThat(reader.get("coats")).isEqualTo("1");
            assertThat(reader.get("hats")).isEqualTo("1");
        }
    }

    @Test
    void eachInvocationIsExploredAlsoIfOnlyTheMethodHasACluster() {
        EngineExecutionResults results = run(MixedTestCase.class, ON, BRIEFLY, WITHOUT_WORKERS);

        assertThat(failures(results)).singleElement().asString().contains("always fails");
        assertThat(summaries(results))
                .map(summary -> summary.lines().findFirst().orElseThrow().replaceAll(".*#|: no bug\\.", ""))
                .containsExactlyInAnyOrder(
                        "adds[1]",
                        "adds[2]",
                        "explores",
                        "fails: not explored, because the test has not passed as an ordinary test");
    }

    static class MixedTestCase {
        @RepeatedTest(2)
        @EmbeddedRedis(cluster = false, config = "appendonly=yes")
        void adds(RedisCluster redis) {
            retrying(redis, client -> assertThat(client.sadd("cart", "coat")).isLessThan(2));
        }

        @ExploreTest
        @EmbeddedRedis(cluster = false, config = "appendonly=yes")
        void explores(RedisCluster redis) {
            adds(redis);
        }

        @Test
        @EmbeddedRedis(cluster = false, config = "appendonly=yes")
        void fails() {
            throw new AssertionError("always fails");
        }
    }

    @Test
    void runWhoseCleanupFailsAfterAFaultHasNotPassed() throws IOException {
        EngineExecutionResults results = run(CleanupTestCase.class, ON, BRIEFLY, WITHOUT_WORKERS);

        assertThat(failures(results)).isEmpty();
        assertThat(Explorations.file(results).toString()).contains("the cleanup sees a wrong count");
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class CleanupTestCase {

        @Test
        void counts(RedisCluster redis) {
            retrying(redis, client -> client.incr("count"));
        }

        @AfterEach
        void cleanUp(RedisClient client) {
            if (!"1".equals(client.get("count"))) {
                throw new IllegalStateException("the cleanup sees a wrong count");
            }
        }
    }

    @Test
    void testWithoutAJudgedCaseFailsOnlyOnRequest() {
        String nothing = "embeddedcluster.explore.except=INCR";

        assertThat(failures(run(CleanupTestCase.class, ON, WITHOUT_WORKERS, nothing)))
                .isEmpty();
        assertThat(failures(run(
                        CleanupTestCase.class,
                        ON,
                        WITHOUT_WORKERS,
                        nothing,
                        "embeddedcluster.explore.fail=unexplored")))
                .singleElement()
                .asString()
                .contains("#counts: not explored, because no case could be judged");
    }

    @Test
    void wrongSettingsAreRefused() {
        assertThat(failures(run(ShopTestCase.class, "embeddedcluster.explore=yes"))
                        .get(0))
                .hasMessage("embeddedcluster.explore: yes (expected: true or false)");
        assertThat(failures(run(ShopTestCase.class, ON, "embeddedcluster.explore.shard=0/2"))
                        .get(0))
                .hasMessageContaining("shard: 0/2 (expected: ");
    }
}
