package io.embeddedcluster.dropin;

import static io.embeddedcluster.dropin.Containers.redis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.TestAbortedException;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

/** An error that the real server would have too is not presented as a limit of the testkit. */
@Timeout(180)
@Tag("comparison")
class ErrorsOfTheUserTest {
    private static final String SCRIPT = "/docker-entrypoint-initdb.d/1.sql";
    private static final String RABBIT_CONF = "/etc/rabbitmq/rabbitmq.conf";

    @BeforeEach
    void requireNoDocker() {
        WithoutDocker.assume();
    }

    private static GenericContainer<?> postgres(String script) {
        return withFile("postgres:14", SCRIPT, script).withEnv("POSTGRES_PASSWORD", "test");
    }

    private static GenericContainer<?> withFile(String image, String path, String text) {
        return new GenericContainer<>(image).withCopyToContainer(Transferable.of(text), path);
    }

    private static GenericContainer<?> withDefinitions(String json) {
        return withFile("rabbitmq:4", RABBIT_CONF, "load_definitions = /d.json")
                .withCopyToContainer(Transferable.of(json), "/d.json");
    }

    static Stream<Arguments> errors() {
        return Stream.of(
                error(
                        "1.sql, line 4: ERROR: syntax error at or near \"nul\"",
                        postgres(
                                "select 1;\r\ncreate table orders ( -- \uD83D\uDE00\r\n  id int,\r\n  item text not nul\r\n);")),
                error("1.sql, line 3: ERROR: division by zero", postgres("-- shop\rselect 1;\rselect 1 / 0")),
                error("1.sql, line 2: FATAL: database \"other\" does not exist", postgres("select 1;\n\\c other")),
                error("without a password", new GenericContainer<>("postgres:14")),
                error("argument must be a memory value", redis().withCommand("--maxmemory much")),
                error("port: \"six\"", redis().withCommand("--port six")),
                error(
                        "/r.conf, line 1",
                        withFile("redis:7", "/r.conf", "requirepass a # b").withCommand("/r.conf")),
                error("line 1 of " + RABBIT_CONF, withFile("rabbitmq:4", RABBIT_CONF, "heartbeat 5")),
                error("Invalid value soon", withFile("rabbitmq:4", RABBIT_CONF, "heartbeat = soon")),
                error("the JSON is broken at line 2", withDefinitions("{\n\u00a0}")),
                error("north", withDefinitions("{\"queues\": [{\"name\": \"orders\", \"vhost\": \"north\"}]}")),
                error(
                        "Invalid value 0",
                        new GenericContainer<>("apache/kafka:3.9.0").withEnv("KAFKA_NUM_PARTITIONS", "0")),
                error("Invalid value soon", new GenericContainer<>("zookeeper:3.9").withEnv("ZOO_TICK_TIME", "soon")));
    }

    /** The name of a test would ask a container for its image. */
    private static Arguments error(String message, GenericContainer<?> container) {
        return arguments(message, (Runnable) () -> {
            try (container) {
                container.start();
            }
        });
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("errors")
    void errorComesWithoutAdvice(String message, Runnable start) {
        assertThatThrownBy(start::run)
                .rootCause()
                .message()
                .contains("has an error", message)
                .doesNotContain("dropIn.", "no Docker", "refuses");
    }

    static Stream<Arguments> limits() {
        return Stream.of(
                error("ignore=" + SCRIPT, postgres("\\i other.sql")),
                error("ignore=replica-announce-ip", redis().withCommand("--replica-announce-ip shop")),
                error(
                        "no streams",
                        withDefinitions("{\"queues\": [{\"name\": \"a\", \"vhost\": \"/\", \"type\": \"stream\"}]}")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("limits")
    void limitStillSaysSo(String message, Runnable start) {
        assertThatThrownBy(start::run).rootCause().hasMessageContainingAll("no Docker", message);
    }

    @Test
    void errorFailsATestThatIsDisabledWithoutDocker() {
        Build build = Build.of(WrongScriptTestCase.class, Map.of());

        assertThat(build.skipped).isEmpty();
        assertThat(build.failures).singleElement().isNotInstanceOf(TestAbortedException.class);
    }

    @Testcontainers(disabledWithoutDocker = true)
    static class WrongScriptTestCase {
        @Container
        final GenericContainer<?> database = postgres("create tabel orders");

        @Test
        void test() {}
    }

    @Test
    void wrongValueOfEmbeddedKafkaComesWithoutAdvice() {
        assertThat(Build.of(WrongValueTestCase.class, Map.of()).failures)
                .singleElement()
                .asString()
                .contains("has an error: Invalid value many")
                .doesNotContain("dropIn");
    }

    @EmbeddedKafka(brokerProperties = "num.partitions=many")
    static class WrongValueTestCase {
        @Test
        void test() {}
    }

    @Test
    void wrongValueOfACommandIsItsExitCode() throws Exception {
        try (GenericContainer<?> rabbit = new GenericContainer<>("rabbitmq:4-management")) {
            rabbit.start();

            assertThat(rabbit.execInContainer("rabbitmqadmin", "declare", "binding", "source=none", "destination=none"))
                    .satisfies(result -> assertThat(result.getExitCode()).isOne())
                    .satisfies(result -> assertThat(result.getStderr()).contains("none"));
        }
    }
}
