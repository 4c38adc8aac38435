package io.embeddedcluster.benchmark.peer;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Real Redis servers in child processes, each with an append-only file. The programs {@code redis-server} and {@code redis-cli} must be installed. */
final class RedisProcesses extends ServerProcesses {

    static final String NODE_TIMEOUT_MILLIS = "2000";

    private RedisProcesses() throws IOException {}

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
        launch(new ProcessBuilder(command), own.resolve("log"));
        ports.add(port);
        await(() -> run("redis-cli", "-p", Integer.toString(port), "ping").contains("PONG"));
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

    private static String run(String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Override
    public void kill(int id) {
        processes.get(id).destroyForcibly();
    }
}
