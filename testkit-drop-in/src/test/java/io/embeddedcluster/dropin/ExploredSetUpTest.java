package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import redis.clients.jedis.Jedis;

/** An application can start with its container, before the test method. */
@Timeout(300)
@Tag("explores")
@Tag("comparison")
class ExploredSetUpTest {

    private static String summary(Class<?> testCase) {
        return Build.of(
                        testCase,
                        Map.of(
                                "embeddedcluster.explore",
                                "true",
                                "embeddedcluster.explore.fail",
                                "none",
                                "embeddedcluster.explore.workers",
                                "1",
                                "embeddedcluster.explore.except",
                                "EVALSHA,IDLE"))
                .summary();
    }

    @Test
    void startThatSwallowsItsErrorIsFound() {
        assertThat(summary(SilentTestCase.class))
                .contains(
                        " 1 with a bug, ", "as soon as the servers run", "at(\"SCRIPT\").onCall(1).inject(\"outage\")");
    }

    @Test
    void startThatFailsIsNoFind() {
        assertThat(summary(LoudTestCase.class)).contains(" 0 with a bug", "passed with a reported failure");
    }

    @Testcontainers
    static class LoudTestCase {
        @Container
        final GenericContainer<?> redis = new GenericContainer<>("redis:7").withExposedPorts(6379);

        private final CompletableFuture<String> script = new CompletableFuture<>();

        private <T> T call(Function<Jedis, T> command) {
            try (Jedis client = new Jedis(redis.getHost(), redis.getMappedPort(6379))) {
                return command.apply(client);
            }
        }

        @BeforeEach
        void start() {
            script.complete(CompletableFuture.supplyAsync(
                            () -> call(client -> client.scriptLoad("return redis.call('INCR', KEYS[1])")))
                    .join());
        }

        @Test
        void counts() {
            assertThat(script.<Object>thenApplyAsync(name -> call(client -> client.evalsha(name, 1, "visits"))))
                    .succeedsWithin(Duration.ofSeconds(15));
        }
    }

    static class SilentTestCase extends LoudTestCase {
        @BeforeEach
        @Override
        void start() {
            try {
                super.start();
            } catch (CompletionException lost) {
                // The application runs on without its script.
            }
        }
    }
}
