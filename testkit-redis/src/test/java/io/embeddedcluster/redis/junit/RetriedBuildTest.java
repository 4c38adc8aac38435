package io.embeddedcluster.redis.junit;

import static io.embeddedcluster.redis.junit.Explorations.WITHOUT_WORKERS;
import static io.embeddedcluster.redis.junit.Explorations.counts;
import static io.embeddedcluster.redis.junit.Explorations.failures;
import static io.embeddedcluster.redis.junit.Explorations.run;
import static io.embeddedcluster.redis.junit.Explorations.summaries;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.junit.retry.Retries;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.junit.ChaosTest;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;

/** A retry of the build undoes no result of an exploration. The script {@code .ci/build-tools} does the same with the real tools. */
@Timeout(300)
@Tag("explores")
@Tag("slow")
class RetriedBuildTest {

    private static final String[] SETTINGS = {
        "embeddedcluster.explore=true", "embeddedcluster.explore.seconds=1", WITHOUT_WORKERS
    };
    private static final String KEPT = " has failed in this build, and a retry does not undo this failure: ";
    private static final String FIND = "\n  Fault  Just after INCR of key count (call 1), ";

    /** Surefire selects the failed tests and containers by their unique ids. */
    private static EngineExecutionResults retry(EngineExecutionResults attempt) {
        return execute(
                endOf(attempt).stream().map(DiscoverySelectors::selectUniqueId).toArray(DiscoverySelector[]::new));
    }

    private static List<String> endOf(EngineExecutionResults attempt) {
        List<String> failed = attempt.allEvents()
                .failed()
                .map(event -> event.getTestDescriptor().getUniqueId().toString())
                .toList();
        Retries.endAttempt(failed);
        return failed;
    }

    private static EngineExecutionResults execute(DiscoverySelector... selectors) {
        EngineTestKit.Builder builder = EngineTestKit.engine("junit-jupiter").selectors(selectors);
        Stream.of(SETTINGS)
                .map(setting -> setting.split("=", 2))
                .forEach(setting -> builder.configurationParameter(setting[0], setting[1]));
        return builder.execute();
    }

    private static void assertThatOnlyTheExplorationHasFailed(EngineExecutionResults results) {
        results.testEvents().assertStatistics(tests -> tests.succeeded(1).failed(1));
        assertThat(results.allEvents()
                        .failed()
                        .map(event -> event.getTestDescriptor().getDisplayName()))
                .containsExactly("test[exploration]");
    }

    @Test
    void findOfTheSwitchFailsEachRetryWithoutASecondExploration() {
        EngineExecutionResults attempt = run(SwitchedTestCase.class, SETTINGS);
        assertThat(failures(attempt)).singleElement().asString().contains(FIND);
        assertThatOnlyTheExplorationHasFailed(attempt);
        assertThat(retry(attempt).testEvents().count())
                .as("tests that could pass in Surefire's retry")
                .isZero();

        for (int count = 0; count < 2; count++) {
            attempt = execute(DiscoverySelectors.selectClass(SwitchedTestCase.class)); // as Gradle does

            assertThat(failures(attempt).get(0))
                    .hasMessageContaining("SwitchedTestCase#test" + KEPT + "WRONG  Key count");
            assertThatOnlyTheExplorationHasFailed(attempt);
            assertThat(summaries(attempt)).isEmpty();
            endOf(attempt);
        }
    }

    @EmbeddedRedis(cluster = false, lifetime = Lifetime.METHOD, config = "appendonly=yes")
    static class SwitchedTestCase {
        @Test
        void test(RedisCluster redis) {
            counts(redis);
        }
    }

    @Test
    void findOfAnAnnotatedTestFailsItsRetryWithoutARun() {
        EngineExecutionResults retried = retry(run(AnnotatedTestCase.class, SETTINGS));

        assertThat(failures(retried)).singleElement().asString().contains("#test" + KEPT, ": 1 bug (wrong).");
        assertThat(retried.testEvents().count()).isZero();
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class AnnotatedTestCase {
        @ExploreTest
        void test(RedisCluster redis) {
            counts(redis);
        }
    }

    @Test
    void testWhoseSecondRunWithoutFaultsIsFlakyIsExploredInItsRetry() {
        EngineExecutionResults first = run(FlakyTestCase.class, SETTINGS);
        assertThat(failures(first)).singleElement().asString().doesNotContain(FIND);

        EngineExecutionResults retried = retry(first);

        assertThat(failures(retried).get(0)).hasMessageContaining(FIND);
        assertThatOnlyTheExplorationHasFailed(retried);
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class FlakyTestCase {
        private static final AtomicInteger RUNS = new AtomicInteger();

        @ExploreTest
        void test(RedisCluster redis) {
            assertThat(RUNS.incrementAndGet()).isNotEqualTo(2);
            counts(redis);
        }
    }

    @Test
    void flakyTestIsNoUnexploredTestThatOutlastsItsRetry() {
        EngineExecutionResults first =
                run(FlakyOrdinaryTestCase.class, SETTINGS[0], "embeddedcluster.explore.fail=unexplored");
        assertThat(failures(first)).singleElement().asString().contains("is flaky");

        EngineExecutionResults retried = retry(first);

        assertThat(failures(retried)).isEmpty();
        assertThat(summaries(retried)).singleElement().asString().contains("#test: no bug");
    }

    @EmbeddedRedis(cluster = false, lifetime = Lifetime.METHOD, config = "appendonly=yes")
    static class FlakyOrdinaryTestCase {
        private static final AtomicInteger RUNS = new AtomicInteger();

        @Test
        void test(RedisCluster redis) {
            assertThat(RUNS.incrementAndGet()).as("is flaky").isNotEqualTo(1);
            Explorations.retrying(redis, client -> client.set("coat", "sold"));
        }
    }

    @Test
    void retryOfAChaosTestHasTheSameFaults() {
        EngineExecutionResults first = run(StormTestCase.class);

        assertThat(seedOfFaults(retry(first))).isEqualTo(seedOfFaults(first));
    }

    private static String seedOfFaults(EngineExecutionResults results) {
        return Stream.of(failures(results).get(0).getSuppressed())
                .map(Throwable::getMessage)
                .filter(note -> note.startsWith("To repeat the same faults"))
                .findFirst()
                .orElseThrow();
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class StormTestCase {
        @ChaosTest(runs = 1, shrinkSeconds = 0)
        void test() {
            throw new AssertionError("always fails");
        }
    }

    @Test
    void chaosTestWithoutAnyFaultFailsItsRetry() {
        assertThat(failures(retry(run(CalmTestCase.class))))
                .singleElement()
                .asString()
                .contains(KEPT + "0 of 2 runs had a fault");
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class CalmTestCase {
        @ChaosTest(runs = 2, everyMillis = 600_000)
        void test() {}
    }
}
