package io.embeddedcluster.redis.junit;

import static io.embeddedcluster.redis.junit.Explorations.failures;
import static io.embeddedcluster.redis.junit.Explorations.retrying;
import static io.embeddedcluster.redis.junit.Explorations.run;
import static io.embeddedcluster.redis.junit.Explorations.summary;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.junit.ExploreTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.testkit.engine.EngineExecutionResults;

/** A test that fails by chance from a fresh start has a bug, although no fault is to blame. */
@Timeout(600)
@Tag("explores")
@Tag("comparison")
class FlakyApplicationTest {
    private static final String FOLDER = "flaky.folder";

    /** So many runs pass, so that the search begins. */
    private static final int CALM_RUNS = 8;

    @TempDir
    Path folder;

    @Test
    void raceFailsTheBuildWithoutAFault() {
        EngineExecutionResults results =
                run(RacingTestCase.class, FOLDER + "=" + folder, "embeddedcluster.explore.except=then");

        assertThat(failures(results))
                .singleElement()
                .asString()
                .containsPattern(
                        "FLAKY  \\S*RacingTestCase#test fails without any fault, in \\d of \\d runs: waited 4 s until the work is done");
        assertThat(summary(results)).contains("#test: 1 bug (flaky).");
    }

    /** Each second run fails, whatever its JVM is. */
    static class RacingTestCase extends Shop {
        private Path runs;

        @RegisterExtension
        final BeforeEachCallback folder =
                test -> runs = Path.of(test.getConfigurationParameter(FOLDER).orElseThrow());

        @ExploreTest(except = {"late", "outage"})
        void test(RedisCluster redis) throws IOException {
            boolean isStuck = isUnlucky();
            ORDERS.forEach(order -> retrying(redis, client -> client.sadd("cart", order)));
            redis.await().atMost(Duration.ofSeconds(4)).until("the work is done", () -> !isStuck);
        }

        private boolean isUnlucky() throws IOException {
            Files.createTempDirectory(runs, "run");
            try (Stream<Path> all = Files.list(runs)) {
                long count = all.count();
                return count > CALM_RUNS && count % 2 == 0;
            }
        }
    }
}
