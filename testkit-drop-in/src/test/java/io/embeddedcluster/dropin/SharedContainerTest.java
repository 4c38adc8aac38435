package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.RedisCluster;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;

/** The faults of a test hit no other test that uses the same static container. */
class SharedContainerTest {
    private static final GenericContainer<?> REDIS = new GenericContainer<>("redis:7.4").withExposedPorts(6379);

    @BeforeEach
    void start() {
        REDIS.start();
    }

    @AfterEach
    void stop() {
        REDIS.stop();
    }

    private static String ping() throws Exception {
        return REDIS.execInContainer("redis-cli", "ping").getStdout().strip();
    }

    @Test
    void parallelTestsWithFaultsTakeTurns() {
        Build build = Build.of(
                KillingTestCase.class,
                Map.of(
                        "junit.jupiter.execution.parallel.enabled", "true",
                        "junit.jupiter.execution.parallel.mode.default", "concurrent",
                        "junit.jupiter.execution.parallel.config.strategy", "fixed",
                        "junit.jupiter.execution.parallel.config.fixed.parallelism", "4"));

        assertThat(build.failures).isEmpty();
        assertThat(build.passedCount).isEqualTo(8);
    }

    static class KillingTestCase {
        @RepeatedTest(8)
        void findsTheServerRunning() throws Exception {
            assertThat(ping()).isEqualTo("PONG");
            DropIn.<RedisCluster>clusterOf(REDIS).servers().get(0).kill();
            assertThat(ping()).isEmpty();
        }
    }

    @Test
    void faultOfASetUpEndsWithItsClass() throws Exception {
        Build build = Build.of(SetUpTestCase.class, Map.of());

        assertThat(build.failures).isEmpty();
        assertThat(ping()).isEqualTo("PONG");
    }

    static class SetUpTestCase {
        @BeforeAll
        static void kill() {
            DropIn.<RedisCluster>clusterOf(REDIS).servers().get(0).kill();
        }

        @Test
        void findsTheServerDown() throws Exception {
            assertThat(ping()).isEmpty();
        }
    }
}
