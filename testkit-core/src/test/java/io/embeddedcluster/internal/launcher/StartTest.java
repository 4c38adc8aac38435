package io.embeddedcluster.internal.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonParser;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.Session;
import io.embeddedcluster.internal.engine.process.ChildProcesses;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.StringReader;
import java.io.Writer;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The program as another program uses it, with its standard input and output, and its ready file. */
@Timeout(120)
@Tag("programs")
class StartTest {

    private static final int KILLED_BY_SIGTERM = 128 + 15;

    @TempDir
    private Path directory;

    /** A killed program leaves its trust store and its keys. */
    @TempDir
    private Path temporary;

    private final List<Process> started = new ArrayList<>();

    /** The standard error of the last program, when it has ended. Windows can keep a file open beyond the end of its process. */
    private CompletableFuture<String> errors = CompletableFuture.completedFuture("");

    @AfterEach
    void end() throws InterruptedException {
        for (Process process : started) {
            process.destroyForcibly().waitFor();
        }
    }

    private Process start(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                ChildProcesses.java(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dfile.encoding=US-ASCII", // as in the locale C
                "-Djava.io.tmpdir=" + temporary,
                "-Dorg.slf4j.simpleLogger.log.io.embeddedcluster=warn",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "start"));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).start();
        errors = CompletableFuture.supplyAsync(
                () -> String.join("\n", process.errorReader().lines().toList()), task -> new Thread(task).start());
        started.add(process);
        return process;
    }

    private List<String> readUntilReady(BufferedReader out) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String line = out.readLine(); line != null; line = out.readLine()) {
            lines.add(line);
            if (line.equals("ready")) {
                return lines;
            }
        }
        throw new AssertionError("the program ended and was not ready: " + lines + "\n" + errors.join());
    }

    private static String ask(PrintWriter in, BufferedReader out, String line) throws IOException {
        in.println(line);
        return String.valueOf(out.readLine());
    }

    private static void assertEnds(Process process, int status) throws InterruptedException {
        assertThat(process.waitFor(30, TimeUnit.SECONDS)).as("the program ends").isTrue();
        assertThat(process.exitValue()).isEqualTo(status);
    }

    @Test
    void givesTokensAndGrantsAndRevokesRights() throws Exception {
        Process process = start(
                "--topic=orders:1:1",
                "--security=sasl_plaintext",
                "--broker-config=sasl.enabled.mechanisms=OAUTHBEARER",
                "--user=shop:secret",
                "--acl=shop:read,write topic orders");
        BufferedReader out = process.inputReader();
        PrintWriter in = new PrintWriter(process.outputWriter(), true);
        assertThat(readUntilReady(out)).anyMatch(line -> line.matches("oauth.token.url=http://127.0.0.1:\\d+/token"));

        assertThat(secondsLeft(ask(in, out, "token shop"))).isBetween(3000L, 3601L);
        assertThat(secondsLeft(ask(in, out, "token shop 10m"))).isBetween(1L, 601L);
        assertThat(secondsLeft(ask(in, out, "expired-token shop"))).isNegative();
        assertThat(ask(in, out, "acls shop")).isEqualTo("ok read topic orders; write topic orders");
        assertThat(ask(in, out, "revoke shop write topic orders")).isEqualTo("ok");
        assertThat(ask(in, out, "produce orders a coat")).startsWith("error").contains("AuthorizationException");
        assertThat(ask(in, out, "grant shop write topics")).startsWith("error").contains("(expected: ");
        assertThat(ask(in, out, "grant shop write topic ord*")).isEqualTo("ok");
        assertThat(ask(in, out, "produce orders a coat")).isEqualTo("ok orders-0@0");
    }

    private static long secondsLeft(String answerWithToken) {
        String claims =
                new String(Base64.getUrlDecoder().decode(answerWithToken.split("\\.", -1)[1]), StandardCharsets.UTF_8);
        return JsonParser.parseString(claims).getAsJsonObject().get("exp").getAsLong()
                - Instant.now().getEpochSecond();
    }

    @Test
    void namesTheAddressesOfEachListener() throws Exception {
        Properties keys = new Properties();
        keys.load(new StringReader(String.join(
                "\n",
                readUntilReady(start("--security=plaintext", "--security=ssl").inputReader()))));

        assertThat(keys.getProperty("listener.plaintext")).isNotNull().isEqualTo(keys.getProperty("bootstrap.servers"));
        try (Admin admin = Admin.create(Map.of(
                "bootstrap.servers",
                keys.getProperty("listener.ssl"),
                "security.protocol",
                "SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                keys.getProperty("broker.tls.ca")))) {
            assertThat(admin.describeCluster().nodes().get())
                    .extracting(node -> node.host() + ":" + node.port())
                    .containsExactly(keys.getProperty("listener.ssl"));
        }
    }

    @Test
    void obeysCommandsUntilTheEndOfInput() throws Exception {
        Path readyFile = directory.resolve("cluster.properties");
        Process process =
                start("--brokers=3", "--quorum=3", "--topic=orders:3:3", "--seed=42", "--ready-file=" + readyFile);
        BufferedReader out = process.inputReader();
        PrintWriter in = new PrintWriter(process.outputWriter(), true);

        List<String> announced = readUntilReady(out);
        Properties properties = new Properties();
        try (Reader file = Files.newBufferedReader(readyFile)) {
            properties.load(file);
        }
        assertThat(announced)
                .containsExactly(
                        "bootstrap.servers=" + properties.getProperty("bootstrap.servers"),
                        "quorum.connect=" + properties.getProperty("quorum.connect"),
                        "cluster.id=" + properties.getProperty("cluster.id"),
                        "toxiproxy.url=" + properties.getProperty("toxiproxy.url"),
                        "seed=42",
                        "ready");
        assertThat(properties.getProperty("bootstrap.servers").split(",", -1)).hasSize(3);

        try (InputStream proxies = URI.create(properties.getProperty("toxiproxy.url") + "/proxies")
                .toURL()
                .openStream()) {
            assertThat(new String(proxies.readAllBytes(), StandardCharsets.UTF_8))
                    .contains("client-to-broker-1");
        }

        String leader = ask(in, out, "leader orders 0").substring("ok ".length());
        assertThat(ask(in, out, "kill " + leader)).isEqualTo("ok");
        assertThat(ask(in, out, "status")).contains(leader + "=down");
        assertThat(ask(in, out, "start " + leader)).isEqualTo("ok");
        assertThat(ask(in, out, "nonsense")).startsWith("error unknown command: nonsense");
        in.close();
        assertEnds(process, 0);
        assertThat(errors.join()).isEmpty();
    }

    @Test
    void putsBrokersOnServersThatAreThereAlready() throws Exception {
        try (Cluster outside = Cluster.builder().brokers(0).quorum(3).start()) {
            String servers = outside.quorumConnectString();
            Process process = start("--brokers=2", "--topic=orders:1:2", "--quorum-connect-string=" + servers);
            BufferedReader out = process.inputReader();
            PrintWriter in = new PrintWriter(process.outputWriter(), true);

            assertThat(readUntilReady(out)).contains("quorum.connect=" + servers);
            assertThat(outside.znodes()).contains("/brokers/ids/1 ", "/brokers/ids/2 ", "/brokers/topics/orders ");
            assertThat(outside.sessions())
                    .extracting(Session::timeout)
                    .as("of brokers that may stand still without the ensemble")
                    .containsOnly(Duration.ofSeconds(6));
            assertThat(ask(in, out, "status")).isEqualTo("ok broker-1=up broker-2=up faults=0");
            assertThat(ask(in, out, "quorum-leader")).startsWith("error the quorum " + servers + " is outside");
            assertThat(ask(in, out, "produce orders a coat")).startsWith("ok ");
            assertThat(ask(in, out, "check")).isEqualTo("ok 1 partitions, 1 acknowledged batches, 0 quorum nodes");
            in.close();
            assertEnds(process, 0);
        }
    }

    /** A Python client that is strict about certificates. */
    private static final String PYTHON_CLIENT = """
            import socket, ssl, sys
            host, port = sys.argv[2].split(":")
            context = ssl.create_default_context(cafile=sys.argv[1])
            context.verify_flags |= ssl.VERIFY_X509_STRICT
            with socket.create_connection((host, int(port))) as plain:
                with context.wrap_socket(plain, server_hostname=host) as tls:
                    tls.sendall(b"ruok")
                    print(tls.recv(4).decode())
            """;

    @Test
    @Tag("python")
    void clientThatIsNotJavaCanVerifyTheServer() throws Exception {
        Path python = Path.of("/usr/bin/python3");
        assumeTrue(Files.isExecutable(python), "needs " + python);
        Process process = start("--brokers=0", "--quorum-config=client.portUnification=true");
        Properties announced = new Properties();
        announced.load(new StringReader(String.join("\n", readUntilReady(process.inputReader()))));

        Process client = new ProcessBuilder(
                        python.toString(),
                        "-c",
                        PYTHON_CLIENT,
                        announced.getProperty("quorum.tls.ca"),
                        announced.getProperty("quorum.connect"))
                .redirectErrorStream(true)
                .start();
        started.add(client);
        assertThat(client.inputReader().lines()).containsExactly("imok");
    }

    @Test
    void printsTheCertificateAndTheKeyOfEachUser() throws Exception {
        Process process = start(
                "--security=ssl",
                "--broker-config=ssl.client.auth=required",
                "--user=shop:secret",
                "--user=CN=billing,O=Example:money");
        Properties announced = new Properties();
        announced.load(new StringReader(String.join("\n", readUntilReady(process.inputReader()))));

        for (String user : List.of("shop", "CN_billing,O_Example")) {
            assertThat(Path.of(announced.getProperty("user." + user + ".tls.certificate")))
                    .content()
                    .startsWith("-----BEGIN CERTIFICATE-----");
            assertThat(Path.of(announced.getProperty("user." + user + ".tls.key")))
                    .content()
                    .startsWith("-----BEGIN PRIVATE KEY-----");
        }
        process.outputWriter().close();
        assertEnds(process, 0);
    }

    @Test
    void readyFileTellsOfNoClusterThatIsGone() throws Exception {
        Path readyFile = directory.resolve("cluster.properties");
        Files.writeString(readyFile, "bootstrap.servers=127.0.0.1:1\n");
        Process refused = start("--quorum=99", "--ready-file=" + readyFile);
        assertEnds(refused, 1);
        assertThat(readyFile).as("after a start that failed").doesNotExist();

        Process first = start("--brokers=0", "--ready-file=" + readyFile);
        readUntilReady(first.inputReader());
        assertThat(readyFile).exists();
        first.outputWriter().close();
        assertEnds(first, 0);
        assertThat(readyFile).as("after the end of input").doesNotExist();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no SIGTERM")
    void sigtermDeletesTheReadyFile() throws Exception {
        Path readyFile = directory.resolve("cluster.properties");
        Process second = start("--brokers=0", "--detach-input", "--ready-file=" + readyFile);
        readUntilReady(second.inputReader());
        second.destroy();
        assertEnds(second, KILLED_BY_SIGTERM);
        assertThat(readyFile).as("after SIGTERM").doesNotExist();
    }

    /** A shell starts a background process of a script in this way. */
    @Test
    void inputThatIsAtItsEndAtOnceIsExplained() throws Exception {
        Process process = start("--brokers=0");
        process.outputWriter().close();
        assertEnds(process, 0);
        assertThat(errors.join()).contains("standard input ended without a command", "--detach-input");
    }

    @Test
    void reportHasTheOperationsOfClientsWithHistory() throws Exception {
        Path page = directory.resolve("run.html");
        Process process = start("--topic=orders:1:1", "--history");
        BufferedReader out = process.inputReader();
        PrintWriter in = new PrintWriter(process.outputWriter(), true);
        readUntilReady(out);

        assertThat(ask(in, out, "produce orders a coat")).isEqualTo("ok orders-0@0");
        assertThat(ask(in, out, "report " + page)).isEqualTo("ok " + page);

        String html = Files.readString(page);
        int end = html.lastIndexOf("</script>");
        byte[] packed = Base64.getDecoder().decode(html.substring(html.lastIndexOf('>', end) + 1, end));
        assertThat(new GZIPInputStream(new ByteArrayInputStream(packed)))
                .asString(StandardCharsets.UTF_8)
                .contains("records=1 offset=0", "\"label\":\"orders-0\"", "\"label\":\"controller\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void obeysAScriptOfWindowsAndAnswersInUtf8(Charset encoding) throws Exception {
        Process process = start("--topic=orders:1:1", "--fail-on-error");
        try (Writer script = process.outputWriter(encoding)) {
            script.write("\uFEFFproduce orders größe\r\n# read it\r\nrecords orders\r\n");
        }

        assertThat(process.getInputStream())
                .asString(StandardCharsets.UTF_8)
                .contains("\nready\nok orders-0@0\nok\nok [", "größe")
                .doesNotContain("\r");
        assertEnds(process, 0);
    }

    @Test
    void aScriptCanFailAtItsFirstError() throws Exception {
        Process process = start("--brokers=0", "--fail-on-error");
        try (Writer script = process.outputWriter(StandardCharsets.ISO_8859_1)) {
            script.write("# Größe\nkill größe\nstatus\n");
        }

        assertThat(process.getInputStream())
                .asString(StandardCharsets.UTF_8)
                .endsWith("ready\nok\nerror a line with bytes that are not UTF-8 (expected: a script in UTF-8)\n");
        assertEnds(process, 1);
    }

    @Test
    void endsWithQuit() throws Exception {
        Process process = start("--brokers=1");
        BufferedReader out = process.inputReader();
        readUntilReady(out);
        PrintWriter in = new PrintWriter(process.outputWriter(), true);
        assertThat(ask(in, out, "quit")).isEqualTo("ok");
        assertEnds(process, 0);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no SIGTERM")
    void detachedFromInputItEndsWithSigterm() throws Exception {
        Process process = start("--brokers=1", "--detach-input");
        readUntilReady(process.inputReader());
        process.outputWriter().close();
        assertThat(process.waitFor(500, TimeUnit.MILLISECONDS))
                .as("it ends with its input")
                .isFalse();
        process.destroy();
        assertEnds(process, KILLED_BY_SIGTERM);
    }
}
