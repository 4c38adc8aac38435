package io.embeddedcluster.dropin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.Bind;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.embeddedcluster.dropin.internal.junit.DropInListener;
import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.engine.process.ChildProcesses;
import io.embeddedcluster.internal.host.live.HostPort;
import io.embeddedcluster.sql.Sql;
import io.embeddedcluster.sql.internal.server.PostgresServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.wait.strategy.WaitAllStrategy;
import org.testcontainers.images.builder.Transferable;

/** A container goes to Docker if the testkit does not serve it. A small server stands in for Docker, and notes its requests. */
@Timeout(120)
@Tag("explores")
@Tag("slow")
@Tag("versions")
class RealDockerTest {
    private static final String RUNNING = """
            {"Id": "real", "Name": "/real", "State": {"Running": true, "Status": "running", "StartedAt": "2020-01-01T00:00:00Z"},
             "NetworkSettings": {"Ports": {"5432/tcp": [{"HostIp": "0.0.0.0", "HostPort": "PORT"}]}}, "Config": {}}""";

    private final List<String> created = new CopyOnWriteArrayList<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    private volatile String databasePort = "1";

    @TempDir
    private Path home;

    /** Starts four containers. Only the first can be served. */
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) {
            TestExecutionListener unusedAsInABuild = new DropInListener();
            try (Network network = Network.newNetwork()) {
                for (GenericContainer<?> container : List.<GenericContainer<?>>of(
                        new GenericContainer<>("redis:7.0"),
                        new GenericContainer<>("mongo:8"),
                        new GenericContainer<>("redis:7.4").withCopyToContainer(Transferable.of("x"), "/data/dump.rdb"),
                        new GenericContainer<>("redis:7.2").withNetwork(network))) {
                    try (container) {
                        container.start();
                    }
                }
            }
        }
    }

    /** Creates a table in one run, first without a volume, and then with a volume. */
    static final class DatabaseProgram {
        private DatabaseProgram() {}

        public static void main(String[] arguments) {
            TestExecutionListener unusedAsInABuild = new DropInListener();
            for (List<Bind> volumes : List.of(List.<Bind>of(), List.of(Bind.parse("data:/var/lib/postgresql/data")))) {
                try (GenericContainer<?> container = new GenericContainer<>("postgres:14")) {
                    container.setBinds(volumes);
                    container
                            .withExposedPorts(5432)
                            .waitingFor(new WaitAllStrategy())
                            .start();
                    String url = "jdbc:postgresql://127.0.0.1:" + container.getMappedPort(5432) + "/postgres";
                    JdbcTemplate sql = new JdbcTemplate(new DriverManagerDataSource(url, "postgres", ""));
                    int unusedCount = Bridge.data().undoAfter(() -> sql.update("create table orders (item text)"));
                    System.out.println("volumes=" + volumes.size() + " linked="
                            + Sql.linkOf(DropIn.world()).jdbcUrl().equals(url) + " table="
                            + sql.queryForObject("select to_regclass('orders')", String.class));
                }
            }
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String line = exchange.getRequestMethod() + " "
                    + exchange.getRequestURI().getPath().replaceFirst("^/v[\\d.]+", "");
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            requests.add(line);
            if (line.equals("POST /containers/create")) {
                created.add(JsonParser.parseString(body)
                        .getAsJsonObject()
                        .get("Image")
                        .getAsString());
            }
            String answer = switch (line) {
                case "GET /info" -> "{\"OSType\": \"linux\", \"MemTotal\": 1}";
                case "GET /version" -> "{\"Version\": \"28.0.0\", \"Arch\": \"amd64\"}";
                case "GET /images/json", "GET /containers/json", "GET /networks" -> "[]";
                case "GET /containers/real/json" -> RUNNING.replace("PORT", databasePort);
                default -> "{\"Id\": \"real\", \"Created\": \"2020-01-01T00:00:00Z\", \"Architecture\": \"amd64\"}";
            };
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(answer.getBytes(UTF_8));
        }
    }

    private String run(Class<?> program, String... options) throws Exception {
        HttpServer docker = HttpServer.create(new InetSocketAddress(InetAddress.getAllByName("127.0.0.1")[0], 0), 0);
        docker.createContext("/", this::answer);
        docker.start();
        try {
            List<String> command =
                    new ArrayList<>(List.of(ChildProcesses.java(), "-XX:TieredStopAtLevel=1", "-Duser.home=" + home));
            command.addAll(List.of(options));
            command.add(program.getName());
            ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
            builder.environment()
                    .keySet()
                    .removeIf(name -> name.startsWith("DOCKER_") || name.startsWith("TESTCONTAINERS_"));
            builder.environment()
                    .putAll(Map.of(
                            "CLASSPATH",
                            System.getProperty("java.class.path"),
                            "DOCKER_HOST",
                            "tcp://127.0.0.1:" + docker.getAddress().getPort(),
                            "TESTCONTAINERS_RYUK_DISABLED",
                            "true"));
            Process process = builder.start();
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            assertThat(process.waitFor()).as(output).isZero();
            return output;
        } finally {
            docker.stop(0);
        }
    }

    @Test
    void otherImagesAndRefusedContainersGoToDocker() throws Exception {
        assertThat(run(Program.class))
                .contains(
                        "redis:7.0 is served as Redis",
                        "redis:7.4 goes to Docker, because the testkit refuses the files [/data/dump.rdb]",
                        "redis:7.2 goes to Docker, because other containers may reach it");
        assertThat(created).containsExactly("mongo:8", "redis:7.4", "redis:7.2");
        assertThat(requests)
                .containsSubsequence(
                        "PUT /containers/real/archive",
                        "POST /containers/real/start",
                        "POST /containers/real/kill",
                        "DELETE /containers/real");
        assertThat(home).isDirectoryNotContaining("glob:**testcontainers*");
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "explore"})
    void settingSendsAllImagesToDocker(String value) throws Exception {
        assertThat(run(Program.class, "-Dembeddedcluster.dropIn=" + value)).doesNotContain("testkit-drop-in");
        assertThat(created).containsExactly("redis:7.0", "mongo:8", "redis:7.4", "redis:7.2");
    }

    @Test
    void databaseInDockerGetsALinkAndOnlyItsOwnDataIsRestored() throws Exception {
        try (PostgresServer server =
                PostgresServer.start(new PostgresServer.Setup("postgres", "", List.of()), List.of())) {
            databasePort = Integer.toString(HostPort.portOf(server.address()));
            assertThat(run(DatabaseProgram.class))
                    .contains(
                            "postgres:14 runs in Docker, behind a link.",
                            "volumes=0 linked=true table=null",
                            "volumes=1 linked=true table=orders");
        }
    }

    @Test
    void settingsAndTagsChooseBetweenDockerAndOurServers() throws Exception {
        assertThat(run(
                        ChoiceProgram.class,
                        "-Dembeddedcluster.dropIn=explore",
                        "-Dembeddedcluster.explore=true",
                        "-Dembeddedcluster.dropIn.docker=rabbitmq"))
                .contains(
                        "redis:7.0 is served", "redis:8 goes to Docker", "-Dembeddedcluster.dropIn.ignore=tcp-backlog");
        assertThat(created).containsExactly("redis:8", "rabbitmq:4", "redis:7.4");
    }

    static final class ChoiceProgram {
        private ChoiceProgram() {}

        public static void main(String[] arguments) {
            // Other tests of this class path ask for the clusters of their containers.
            System.setProperty("java.class.path", "");
            TestExecutionListener unusedAsInABuild = new DropInListener();
            Stream.of("redis:7.0", "redis:8", "rabbitmq:4").forEach(image -> new GenericContainer<>(image).start());
            new GenericContainer<>("redis:7.4").withCommand("--tcp-backlog 64").start();
        }
    }
}
