package io.embeddedcluster.redis.oracle;

import static org.awaitility.Awaitility.await;

import io.embeddedcluster.redis.internal.command.Call;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/** Real Redis servers: three masters, and a replica of the first one. Node 1 is the first master, and node 4 is the replica. The nodes reach each other through relays. */
final class RealCluster implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final int BUS_PORT_DISTANCE = 10_000;
    private static final List<String> SLOTS = List.of("0 5460", "5461 10922", "10923 16383");

    private final Path folder;
    private final List<Process> processes = new ArrayList<>();
    private final List<InetSocketAddress> addresses = new ArrayList<>();
    private final NodeRelays relays = new NodeRelays();
    private final List<Integer> busPorts = new ArrayList<>();
    private int firstAnnouncedPort;

    RealCluster() throws IOException {
        folder = Files.createTempDirectory("redis-cluster");
        try {
            for (int node = 1; node <= SLOTS.size() + 1; node++) {
                start(node);
            }
            connect();
        } catch (IOException | RuntimeException | Error failure) {
            close();
            throw failure;
        }
    }

    private void start(int node) throws IOException {
        int port = freePort();
        int announcedPort = node == 1 ? relays.to(port, true) : port;
        firstAnnouncedPort = node == 1 ? announcedPort : firstAnnouncedPort;
        busPorts.add(relays.to(port + BUS_PORT_DISTANCE, node == 1));
        processes.add(new ProcessBuilder(
                        "redis-server",
                        "--port",
                        Integer.toString(port),
                        "--bind",
                        "127.0.0.1",
                        "--save",
                        "",
                        "--cluster-enabled",
                        "yes",
                        "--cluster-config-file",
                        folder.resolve("nodes-" + node).toString(),
                        "--cluster-node-timeout",
                        "500",
                        "--cluster-announce-port",
                        Integer.toString(announcedPort),
                        "--cluster-announce-bus-port",
                        Integer.toString(busPorts.get(node - 1)),
                        "--repl-diskless-sync-delay",
                        "0",
                        "--dir",
                        folder.toString())
                .redirectErrorStream(true)
                .redirectOutput(Redirect.to(folder.resolve("log-" + node).toFile()))
                .start());
        addresses.add(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        await().atMost(PATIENCE)
                .ignoreExceptions()
                .until(() -> ask(node, "PING").equals("+PONG\r\n"));
    }

    /** The system gives ports above 32,767 to clients. So both ports of a node are below. */
    static int freePort() {
        int port = 0;
        while (!isFree(port) || !isFree(port + BUS_PORT_DISTANCE)) {
            port = ThreadLocalRandom.current().nextInt(10_001, 22_000);
        }
        return port;
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort() == port;
        } catch (IOException taken) {
            return false;
        }
    }

    private void connect() throws IOException {
        for (int node = 1; node <= SLOTS.size(); node++) {
            ask(node, "CLUSTER ADDSLOTSRANGE " + SLOTS.get(node - 1));
            ask(node, "CLUSTER SET-CONFIG-EPOCH " + node);
        }
        for (int node = 2; node <= addresses.size(); node++) {
            ask(node, "CLUSTER MEET 127.0.0.1 " + firstAnnouncedPort + " " + busPorts.get(0));
        }
        for (int node = 1; node <= addresses.size(); node++) {
            int each = node;
            await().atMost(PATIENCE)
                    .until(() -> ask(each, "CLUSTER INFO").contains("cluster_state:ok")
                            && ask(each, "CLUSTER INFO").contains("cluster_known_nodes:4"));
        }
        String id = ask(1, "CLUSTER MYID").split("\r\n", -1)[1];
        await().atMost(PATIENCE).until(() -> ask(4, "CLUSTER REPLICATE " + id).equals("+OK\r\n"));
        await().atMost(PATIENCE).until(() -> ask(4, "ROLE").contains("connected"));
        await().atMost(PATIENCE).until(() -> ask(2, "CLUSTER NODES").contains("slave " + id));
    }

    InetSocketAddress address(int node) {
        return addresses.get(node - 1);
    }

    private String ask(int node, String command) throws IOException {
        try (RawClient client = new RawClient(address(node))) {
            return client.ask(Call.command((Object[]) command.split(" ", -1)));
        }
    }

    /** Cuts node 1 off from the other nodes, but not from clients. */
    void isolateFirst() throws IOException {
        relays.isolate(ask(1, "CLUSTER MYID").split("\r\n", -1)[1]);
    }

    void heal() {
        relays.heal();
    }

    /** Stops or continues a node, as {@code kill} does with this signal. */
    void signal(int node, String signal) {
        try {
            new ProcessBuilder(
                            "kill",
                            "-" + signal,
                            Long.toString(processes.get(node - 1).pid()))
                    .start()
                    .onExit()
                    .join();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() throws IOException {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        relays.close();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(folder);
    }
}
