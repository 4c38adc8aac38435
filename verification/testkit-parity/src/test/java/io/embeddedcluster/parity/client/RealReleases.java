package io.embeddedcluster.parity.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.internal.engine.Builders;
import io.embeddedcluster.internal.engine.process.ChildProcesses;
import io.embeddedcluster.internal.engine.real.KafkaMain;
import io.embeddedcluster.parity.fixture.FreePorts;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/**
 * A real KRaft cluster whose servers can change between Kafka 3.9 and 4.4. The engine {@code kafka} runs one release only.
 *
 * <p>Each server is a process, and is both a broker and a controller.
 */
final class RealReleases implements AutoCloseable {

    /** The system properties with the folders of the releases. */
    private static final Map<String, String> HOMES = Map.of("3.9", "kafka39.home", "4.4", "embeddedcluster.kafka.home");

    private static final String CLUSTER_ID = "AAECAwQFBgcICQoLDA0ODw";

    private final Path folder;
    private final Path log4j;
    private final List<Integer> clientPorts;
    private final List<Integer> controllerPorts;

    private final Map<Integer, Process> servers = new HashMap<>();

    /** Starts no server yet. */
    RealReleases(Path folder, int serverCount) throws IOException {
        this.folder = folder;
        List<Integer> ports = FreePorts.find(2 * serverCount);
        this.clientPorts = ports.subList(0, serverCount);
        this.controllerPorts = ports.subList(serverCount, 2 * serverCount);
        this.log4j = Files.writeString(folder.resolve("log4j.properties"), """
                log4j.rootLogger = INFO, out
                log4j.appender.out = org.apache.log4j.ConsoleAppender
                log4j.appender.out.layout = org.apache.log4j.SimpleLayout
                """);
    }

    /** Starts all servers, and returns a builder that reaches them through the engine {@code existing}. */
    ClusterBuilder start(String release) throws Exception {
        int serverCount = clientPorts.size();
        for (int id = 1; id <= serverCount; id++) {
            try (OutputStream out = Files.newOutputStream(file(id, "properties"))) {
                configs(id).store(out, null);
            }
            launch(id, release);
        }
        for (int id = 1; id <= serverCount; id++) {
            awaitStart(id);
        }
        String addresses = clientPorts.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        return Builders.withDefaultSettings(
                Cluster.builder().engine("existing").brokers(serverCount),
                Map.of("embeddedcluster.bootstrap.servers", addresses));
    }

    /**
     * Stops a server in order, and starts it as another release, on the same disk.
     *
     * @throws IllegalStateException with the log of the server, if it ends instead
     */
    void upgrade(int id, String release) throws Exception {
        Process server = servers.get(id);
        server.getOutputStream().write('\n');
        server.getOutputStream().flush();
        assertThat(server.waitFor(2, TimeUnit.MINUTES))
                .as("server %d has stopped", id)
                .isTrue();
        launch(id, release);
        awaitStart(id);
    }

    private Properties configs(int id) {
        Properties configs = new Properties();
        configs.put("node.id", String.valueOf(id));
        configs.put("process.roles", "broker,controller");
        configs.put("log.dirs", file(id, "disk").toString());
        configs.put("controller.listener.names", "CONTROLLER");
        configs.put(
                "listeners",
                "PLAINTEXT://127.0.0.1:%s,CONTROLLER://127.0.0.1:%s"
                        .formatted(clientPorts.get(id - 1), controllerPorts.get(id - 1)));
        configs.put(
                "controller.quorum.voters",
                IntStream.rangeClosed(1, controllerPorts.size())
                        .mapToObj(voter -> voter + "@127.0.0.1:" + controllerPorts.get(voter - 1))
                        .collect(Collectors.joining(",")));
        configs.put("offsets.topic.num.partitions", "1");
        configs.put("transaction.state.log.num.partitions", "1");
        configs.put("log.cleaner.dedupe.buffer.size", "4000000");
        return configs;
    }

    private void launch(int id, String release) throws Exception {
        Path testkit = Path.of(KafkaMain.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Path libraries = Path.of(System.getProperty(HOMES.get(release)), "libs");
        servers.put(
                id,
                new ProcessBuilder(
                                ChildProcesses.java(),
                                "-Xmx320m",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "-Dlog4j.configuration=" + log4j.toUri(),
                                "-cp",
                                libraries + File.separator + "*" + File.pathSeparator + testkit,
                                KafkaMain.class.getName(),
                                file(id, "pid").toString(),
                                file(id, "properties").toString(),
                                CLUSTER_ID)
                        .redirectErrorStream(true)
                        .redirectOutput(file(id, "log").toFile())
                        .start());
    }

    private void awaitStart(int id) {
        Awaitility.await("the start of server " + id)
                .pollInSameThread()
                .atMost(Duration.ofMinutes(2))
                .until(() -> {
                    boolean hasEnded = !servers.get(id).isAlive();
                    String log = Files.readString(file(id, "log"));
                    if (hasEnded) {
                        throw new IllegalStateException("server " + id + " has ended:\n" + log);
                    }
                    return log.contains("Kafka Server started");
                });
    }

    private Path file(int id, String suffix) {
        return folder.resolve("server-" + id + "." + suffix);
    }

    @Override
    public void close() {
        servers.values()
                .forEach(server -> server.destroyForcibly()
                        .onExit()
                        .orTimeout(1, TimeUnit.MINUTES)
                        .join());
    }
}
