package io.embeddedcluster.dropin;

import static io.embeddedcluster.dropin.Containers.client;
import static io.embeddedcluster.dropin.Containers.redis;
import static io.embeddedcluster.dropin.Containers.shell;
import static io.embeddedcluster.dropin.Containers.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;
import org.testcontainers.containers.BindMode;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import redis.clients.jedis.Jedis;

/** One line of a setup must not stop a suite. */
@Timeout(120)
@Tag("versions")
class RefusalsTest {
    private static final String IGNORE = "embeddedcluster.dropIn.ignore=";

    @BeforeEach
    void requireNoDocker() {
        WithoutDocker.assume();
    }

    /** Runs the test with each setting that a refusal prints, until it passes. */
    private static void followAdvice(Executable test, String... names) throws Throwable {
        String ignored = "";
        for (String name : names) {
            String next = ignored.isEmpty() ? name : ignored + "," + name;
            with(
                    IGNORE + ignored,
                    () -> assertThatThrownBy(test::execute).hasStackTraceContaining("-D" + IGNORE + next));
            ignored = next;
        }
        with(IGNORE + ignored, test);
    }

    @Test
    @SuppressWarnings("deprecation") // Projects still bind folders.
    void eachRefusalPrintsTheSettingThatLetsTheTestGoOn(@TempDir Path data) throws Throwable {
        followAdvice(
                () -> {
                    try (GenericContainer<?> redis = redis().withFileSystemBind(
                                    data.toString(), "/data", BindMode.READ_WRITE)
                            .withCommand("redis-server --loadmodule a.so")
                            .withEnv("SHOP", "1")
                            .withCopyToContainer(Transferable.of("x"), "/a.so")) {
                        redis.start();
                        assertThat(shell(redis, "apk add curl && redis-cli ping"))
                                .isEqualTo("PONG\n");
                    }
                },
                "/data",
                "loadmodule",
                "SHOP,/a.so",
                "apk");
    }

    private static void pass(Class<?> testCase) throws Throwable {
        Build build = Build.of(testCase, Map.of());
        if (!build.failures.isEmpty()) {
            throw build.failures.get(0);
        }
        assertThat(build.passedCount).isOne();
    }

    @Test
    void unusedImageStartsEmpty() throws Throwable {
        followAdvice(() -> pass(MailTestCase.class), "mailhog/mailhog");
    }

    @Testcontainers
    static class MailTestCase {
        @Container
        final GenericContainer<?> mail = new GenericContainer<>("mailhog/mailhog:v1")
                .withEnv("MH_STORAGE", "memory")
                .withExposedPorts(8025)
                .waitingFor(Wait.forHttp("/"));

        @Test
        void test() {
            assertThat(mail.getMappedPort(8025)).isPositive();
        }
    }

    @Test
    void waitThatCannotSucceedNamesTheModule() throws Throwable {
        followAdvice(() -> pass(WaitTestCase.class), "waits");
        assertThatThrownBy(redis().waitingFor(Wait.forSuccessfulCommand("curl localhost"))
                        .withStartupTimeout(Duration.ofSeconds(1))::start)
                .hasStackTraceContaining("testkit-drop-in");
    }

    @Testcontainers
    static class WaitTestCase {
        @Container
        static final GenericContainer<?> REDIS =
                redis().waitingFor(Wait.forLogMessage(".*Module loaded.*", 1)).withStartupTimeout(Duration.ZERO);

        @Test
        void test() {
            assertThat(REDIS.isRunning()).isTrue();
        }
    }

    @Test
    void disabledWithoutDockerSkipsARefusedContainer() {
        assertThat(Build.of(RefusedFieldTestCase.class, Map.of()).skipped)
                .singleElement()
                .asString()
                .contains("[SHOP]");
        assertThat(Build.of(RefusedInSetUpTestCase.class, Map.of()).failures)
                .singleElement()
                .isInstanceOf(TestAbortedException.class);
    }

    static class RefusedFieldTestCase extends OtherContainersTest.ServedTestCase {
        @Container
        static final GenericContainer<?> OTHER = redis().withEnv("SHOP", "1");
    }

    static class RefusedInSetUpTestCase extends OtherContainersTest.ServedTestCase {
        @BeforeEach
        void start() {
            redis().withEnv("SHOP", "1").start();
        }
    }

    @Test
    void configsOfTheProcessAndOlderNamesAreAccepted() {
        try (GenericContainer<?> redis = redis().withCommand(
                        "redis-server --tcp-backlog 64 --always-show-logo yes --repl-diskless-load swapdb --hash-max-ziplist-entries 7"
                                + " --client-output-buffer-limit normal 9000 0 0 --client-output-buffer-limit pubsub 8 0 0")
                .waitingFor(Wait.forLogMessage(".* Ready to accept connections.*", 1))) {
            redis.start();
            try (Jedis client = client(redis)) {
                assertThat(client.configGet("hash-max-listpack-entries", "client-output-buffer-limit")
                                .toString())
                        .contains("=7", "normal 9000", "pubsub 8");
            }
        }
    }

    @Test
    void imageThatMustRunInDockerIsNotServed() throws Throwable {
        with(
                "embeddedcluster.dropIn.docker=mongo, redis",
                () -> assertThatThrownBy(redis()::start)
                        .hasStackTraceContaining("embeddedcluster.dropIn.docker names it"));
    }
}
