package io.embeddedcluster.benchmark.peer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Real Redis servers in child processes, each with an append-only file. The programs {@code redis-server} and {@code redis-cli} must be installed. */
final class RedisProcesses implements Servers {

    static final String NODE_TIMEOUT_MILLIS = "2000";

    private final Path directory;
    private final List<Integer> ports = new ArrayList<>();
    private final List<Process> processes = new ArrayList<>();

    private RedisProcesses() throws IOException {
        this.directory = Files.createTempDirectory("redis");
    }

    /** Starts three masters with a replica each, or a single server. */
    static Servers start(boolean isCluster) throws Exception {
        RedisProcesses servers = new RedisProcesses();
        for (int i = 0; i < (isCluster ? 6 : 1); i++) {
            servers.add(isCluster);
        }
        if (isCluster) {
            servers.connect();
        }
        return servers;
    }

    private void add(boolean isCluster) throws Exception {
        int port = freePort();
        Path own = Files.createDirectory(directory.resolve(Integer.toString(port)));
        List<String> command = new ArrayList<>(List.of(
                "redis-server",
                "--bind",
                "127.0.0.1",
                "--port",
                Integer.toString(port),
                "--dir",
                own.toString(),
                "--save",
                "",
                "--appendonly",
                "yes"));
        if (isCluster) {
            command.addAll(List.of(
                    "--cluster-enabled",
                    "yes",
                    "--cluster-port",
                    Integer.toString(freePort()),
                    "--cluster-node-timeout",
                    NODE_TIMEOUT_MILLIS));
        }
        processes.add(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(own.resolve("log").toFile())
                .start());
        ports.add(port);
        await(() -> run("redis-cli", "-p", Integer.toString(port), "ping").contains("PONG"));
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private void connect() throws Exception {
        List<String> command = new ArrayList<>(List.of("redis-cli", "--cluster", "create"));
        command.addAll(List.of(addresses().split(",", -1)));
        command.addAll(List.of("--cluster-replicas", "1", "--cluster-yes"));
        run(command.toArray(String[]::new));
        for (int port : ports) {
            await(() -> run("redis-cli", "-p", Integer.toString(port), "cluster", "info")
                    .contains("cluster_state:ok"));
        }
    }

    private interface Condition {

        boolean isTrue() throws Exception;
    }

    private static void await(Condition condition) throws Exception {
        while (!condition.isTrue()) {
            Thread.sleep(5);
        }
    }

    private static String run(String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Override
    public String addresses() {
        return String.join(",", ports.stream().map(port -> "127.0.0.1:" + port).toList());
    }

    @Override
    public void kill(int id) {
        processes.get(id).destroyForcibly();
    }

    @Override
    public void close() {
        try {
            for (Process process : processes) {
                process.destroyForcibly().waitFor(10, TimeUnit.SECONDS);
            }
            try (Stream<Path> files = Files.walk(directory)) {
                files.sorted(Comparator.reverseOrder())
                        .forEach(file -> file.toFile().delete());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
