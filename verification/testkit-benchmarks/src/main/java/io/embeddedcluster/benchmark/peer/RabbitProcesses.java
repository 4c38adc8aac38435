package io.embeddedcluster.benchmark.peer;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Real RabbitMQ nodes in child processes. The programs {@code rabbitmq-server} and {@code epmd} must be installed. The engine {@code rabbitmq} of the
 * testkit would make the nodes look slower, because it adds relays and the management plugin.
 */
final class RabbitProcesses extends ServerProcesses {

    private final int mapperPort = freePort();

    /** A node starts a second Erlang to find its cluster, which reads the cookie only from this file. */
    private RabbitProcesses() throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(
                        directory.resolve(".erlang.cookie"), UUID.randomUUID().toString()),
                PosixFilePermissions.fromString("r--------"));
    }

    /** Starts all nodes at once. A node listens for clients only after it has joined the cluster. */
    static Servers start(int nodeCount) throws Exception {
        RabbitProcesses servers = new RabbitProcesses();
        servers.launch(
                new ProcessBuilder("epmd", "-address", "127.0.0.1", "-port", Integer.toString(servers.mapperPort)),
                servers.directory.resolve("epmd.log"));
        servers.await(() -> listens(servers.mapperPort));
        for (int number = 1; number <= nodeCount; number++) {
            servers.add(number, nodeCount);
        }
        servers.await(() -> servers.ports.stream().allMatch(RabbitProcesses::listens));
        return servers;
    }

    private void add(int number, int nodeCount) throws IOException {
        int port = freePort();
        Path own = Files.createDirectory(directory.resolve(Integer.toString(port)));
        List<String> config = new ArrayList<>(List.of("listeners.tcp.1 = 127.0.0.1:" + port));
        if (nodeCount > 1) {
            config.add("cluster_formation.peer_discovery_backend = classic_config");
            for (int each = 1; each <= nodeCount; each++) {
                config.add("cluster_formation.classic_config.nodes." + each + " = " + name(each));
            }
        }
        ProcessBuilder builder = new ProcessBuilder("rabbitmq-server", "-noinput");
        builder.environment()
                .putAll(Map.of(
                        "HOME", directory.toString(),
                        "ERL_AFLAGS", "-start_epmd false -kernel inet_dist_use_interface {127,0,0,1}",
                        "ERL_EPMD_PORT", Integer.toString(mapperPort),
                        "RABBITMQ_ALLOW_INPUT", "true", // otherwise the script runs Erlang as its child
                        "RABBITMQ_NODENAME", name(number),
                        "RABBITMQ_DIST_PORT", Integer.toString(freePort()),
                        "RABBITMQ_CONFIG_FILE",
                                Files.write(own.resolve("rabbitmq.conf"), config)
                                        .toString(),
                        "RABBITMQ_ENABLED_PLUGINS_FILE",
                                Files.writeString(own.resolve("plugins"), "[].\n")
                                        .toString(),
                        "RABBITMQ_MNESIA_BASE", own.toString(),
                        "RABBITMQ_LOG_BASE", own.toString()));
        launch(builder, own.resolve("output"));
        ports.add(port);
    }

    private static String name(int number) {
        return "rabbit-" + number + "@localhost";
    }

    private static boolean listens(int port) {
        try (Socket probe = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return probe.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }
}
