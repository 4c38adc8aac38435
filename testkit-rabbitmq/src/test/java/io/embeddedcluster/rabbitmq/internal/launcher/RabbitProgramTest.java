package io.embeddedcluster.rabbitmq.internal.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import io.embeddedcluster.internal.engine.process.ChildProcesses;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The program as another program uses it, with its standard input and output. */
@Timeout(120)
@Tag("portable")
class RabbitProgramTest {

    private Process process;
    private BufferedReader out;
    private PrintWriter in;

    private void start(String options, ProcessBuilder.Redirect errors) throws IOException {
        List<String> words = new ArrayList<>(List.of(
                ChildProcesses.java(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "start"));
        words.addAll(List.of(options.split(" ", -1)));
        process = new ProcessBuilder(words).redirectError(errors).start();
        out = process.inputReader(UTF_8);
        in = new PrintWriter(process.outputWriter(UTF_8), true);
    }

    @AfterEach
    void end() {
        process.destroyForcibly();
    }

    private String ask(String command) throws IOException {
        in.println(command);
        return out.readLine();
    }

    @Test
    void programObeysCommands() throws Exception {
        start(
                "--nodes 3 --history --queue orders --queue mails,x-queue-type=classic,x-max-length=9",
                ProcessBuilder.Redirect.INHERIT);
        String nodes = out.readLine();
        assertThat(nodes).matches("rabbitmq\\.nodes=(127\\.0\\.0\\.1:\\d+,?){3}");
        assertThat(out.readLine()).startsWith("rabbitmq.http=http://127.0.0.1:");
        assertThat(out.readLine()).startsWith("toxiproxy.url=");
        assertThat(out.readLine()).startsWith("seed=");
        assertThat(out.readLine()).isEqualTo("ready");

        assertThat(ask("leader mails")).isEqualTo("ok rabbit-2");
        assertThat(ask("nack rabbit-3 once queue=orders")).startsWith("ok ");
        try (Connection connection = new ConnectionFactory()
                .newConnection(Address.parseAddresses(nodes.substring(nodes.lastIndexOf(',') + 1)))) {
            Channel channel = connection.createChannel();
            channel.confirmSelect();
            channel.basicPublish("", "orders", null, "a hat".getBytes(UTF_8));
            assertThat(channel.waitForConfirms(30_000)).isFalse();
            assertThat(ask("kill rabbit-1")).startsWith("ok");
            channel.basicPublish("", "orders", null, "a coat".getBytes(UTF_8));
            assertThat(channel.waitForConfirms(30_000)).isTrue();
        }
        assertThat(ask("messages orders")).isEqualTo("ok [\"a coat\"]");
        assertThat(ask("queue mails"))
                .isEqualTo(
                        "ok {\"readyCount\":0,\"unacknowledgedCount\":0,\"consumerCount\":0,\"leader\":\"rabbit-2\",\"members\":[\"rabbit-2\"]}");
        assertThat(ask("start rabbit-1")).startsWith("ok");
        assertThat(ask("await recovered")).isEqualTo("ok");
        assertThat(ask("await empty mails")).isEqualTo("ok");
        assertThat(ask("http rabbit-3")).startsWith("ok http://127.0.0.1:");
        assertThat(ask("memory-alarm rabbit-2")).isEqualTo("ok memory alarm of rabbit-2");
        assertThat(ask("lose-request rabbit-2 queue-declare once")).startsWith("ok ");
        assertThat(ask("lose-request rabbit-2 fetch"))
                .startsWith("error request: fetch (expected: one of [publish, ack, ");
        assertThat(ask("leader nothing")).startsWith("error queue: nothing (expected: ");
        assertThat(ask("check")).startsWith("ok ");
        assertThat(ask("quit")).isEqualTo("ok");
        assertThat(process.waitFor()).isZero();
    }

    @Test
    void programTakesAReleaseAPluginAndTheFilesOfProduction() throws Exception {
        start(
                "--nodes 1 --rabbit-version 3.13 --plugin rabbitmq_delayed_message_exchange --skip-unsupported"
                        + " --config-file definitions/production.conf --definitions definitions/production.json",
                ProcessBuilder.Redirect.DISCARD);
        ConnectionFactory factory = new ConnectionFactory();
        factory.setUsername("testkit"); // the users of the definitions have replaced guest
        factory.setPassword("a#b");

        try (Connection connection =
                factory.newConnection(Address.parseAddresses(out.readLine().replace("rabbitmq.nodes=", "")))) {
            assertThat(connection.getChannelMax()).isEqualTo(7);
            assertThat(connection.getServerProperties().get("version")).hasToString("3.13.7");
            connection
                    .createChannel()
                    .exchangeDeclare("later", "x-delayed-message", true, false, Map.of("x-delayed-type", "direct"));
        }
    }

    @Test
    void takenPortEndsTheProgramWithOneSentence() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            start("--port " + taken.getLocalPort(), ProcessBuilder.Redirect.PIPE);

            assertThat(process.errorReader(UTF_8).lines().filter(line -> line.startsWith("error ")))
                    .singleElement()
                    .asString()
                    .contains(":" + taken.getLocalPort());
            assertThat(process.waitFor()).isOne();
        }
    }
}
