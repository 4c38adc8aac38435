package io.embeddedcluster.rabbitmq;

import static io.embeddedcluster.rabbitmq.Clients.confirmed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import io.embeddedcluster.rabbitmq.internal.cluster.RabbitConfig;
import io.embeddedcluster.rabbitmq.internal.engine.ConfigFile;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** A test starts its cluster from the files of a real cluster. */
class ProductionFilesTest {

    @Test
    @EmbeddedRabbit(
            nodes = 1,
            configFile = "definitions/production.conf",
            config = "heartbeat=30",
            definitions = "definitions/production.json",
            skipUnsupported = true)
    void eachPartActsOrIsNamed(RabbitCluster rabbit, Connection connection) throws Exception {
        assertThat(rabbit.password()).isEqualTo("a#b");
        assertThat(connection.getChannelMax()).isEqualTo(7);
        assertThat(connection.getHeartbeat()).isEqualTo(30);
        assertThat(confirmed(connection.createChannel(), "orders", "a coat", "a hat"))
                .isTrue();
        assertThat(rabbit.messages("orders")).containsExactly("a hat");
        assertThat(rabbit.warnings())
                .singleElement()
                .asString()
                .contains(
                        "listeners.tcp.default, ssl_options.password",
                        "limits of user 'shop'",
                        ", policy 'mirror'",
                        "ha-mode of policy 'short'",
                        "shovel 'move'",
                        "x-consistent-hash exchange 'shards'",
                        "stream 'audit'",
                        "binding from 'shards' to queue 'orders'",
                        "binding from 'amq.topic' to queue 'audit'")
                .doesNotContain("secret");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ssl_options.password = secret | the testkit has no ssl_options.password
            default_pass secret | line 1 of
            default_pass = | line 1 of
            default_pass = $(PASSWORD) | default_pass has a variable
            load_definitions = /etc/a.json | the file loads definitions
            vm_memory_high_watermark.absolute = 1XB | 1XB
            max_message_size = 1MB | 1MB
            disk_free_limit.absolute = 1TB | diskAlarm()
            disk_free_limit.absolute = much | a size below 100GB
            vm_memory_high_watermark.relative = 0 | memoryAlarm()
            log.console.level = loud | a level such as info
            log.exchange = true | publish no log
            default_pass = 'secret'word | line 1 of
            default..pass = secret | line 1 of
            """)
    void lineThatCannotActIsRefused(String line, String sentence, @TempDir Path folder) throws IOException {
        String file = Files.writeString(folder.resolve("rabbitmq.conf"), line + "\r\n")
                .toString();

        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> RabbitCluster.builder().configFile(file).start().close())
                .withMessageContaining(sentence)
                .withMessageNotContaining("secret");
    }

    /** The parser of RabbitMQ 4.2.5 has given these values. */
    static Stream<Arguments> linesWithValues() {
        return Stream.of(
                arguments("a = 77 # enough", "77"),
                arguments("\uFEFF\ta\t=\t77#x\r\n\r\n  # b = 1", "77"),
                arguments("a = 1\na = x y=z", "x y=z"),
                arguments("a = ' x#y ' # z", " x#y "),
                arguments("a = \"x#y\"", "\"x"),
                arguments("a = x'y", "x'y"),
                arguments("a = ''", ""),
                arguments("a = 'x\ny'", "x\ny"),
                arguments("a = '''\nx\n'''\n", "x"));
    }

    @ParameterizedTest
    @MethodSource("linesWithValues")
    void commentsAndQuotesAreReadAsInRabbitMq(String text, String value) {
        assertThat(ConfigFile.parse("rabbitmq.conf", text).settings()).isEqualTo(Map.of("a", value));
    }

    @Test
    void usersOfTheDefinitionsReplaceGuest(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("definitions.json"),
                "{\"users\": [{\"name\": \"shop\", \"password\": \"x\", \"tags\": []}]}");

        try (RabbitCluster rabbit =
                RabbitCluster.builder().nodes(1).definitions(file.toString()).start()) {
            ConnectionFactory asGuest = new ConnectionFactory();

            assertThatThrownBy(() -> asGuest.newConnection(Address.parseAddresses(rabbit.addresses()))
                            .close())
                    .hasMessageContaining("ACCESS_REFUSED");
            assertThat(rabbit.user()).isEqualTo("testkit");
        }
    }

    @Test
    void settingsThatNoClientNoticesAreAccepted(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("rabbitmq.conf"), """
                disk_free_limit.absolute = 2GB
                vm_memory_high_watermark.relative = 0.6
                log.console.level = info
                loopback_users.guest = false
                """);

        try (RabbitCluster rabbit = RabbitCluster.builder()
                .nodes(1)
                .configFile(file.toString())
                .config("disk_free_limit.relative", "1.5")
                .start()) {
            assertThat(rabbit.warnings()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"1GB, 1000000000", "2GiB, 2147483648", "3Mi, 3145728", "4k, 4000", "5, 5"})
    void watermarkTakesUnits(String size, long bytes) {
        assertThat(new RabbitConfig(Map.of("vm_memory_high_watermark.absolute", size)).memoryWatermarkBytes(3))
                .isEqualTo(bytes);
    }

    @Test
    void failureReportSaysThatTheDefinitionsChangeThePassword() {
        Throwable failure = EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(OtherPasswordTestCase.class))
                .execute()
                .testEvents()
                .failed()
                .list()
                .get(0)
                .getRequiredPayload(TestExecutionResult.class)
                .getThrowable()
                .orElseThrow();

        assertThat(failure).hasStackTraceContaining("The definitions change the password of user 'guest'");
    }

    @EmbeddedRabbit(nodes = 1, definitions = "definitions/other-password.json", config = "default_user=guest")
    static class OtherPasswordTestCase {

        @Test
        void connects(Connection connection) {
            assertThat(connection.isOpen()).isTrue();
        }
    }
}
