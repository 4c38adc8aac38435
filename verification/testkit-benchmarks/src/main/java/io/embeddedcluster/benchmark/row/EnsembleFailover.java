package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * How long an ensemble accepts no writes after its leader was killed. The servers close all connections then, and ZooKeeper's client sleeps
 * for a random time of up to a second before it connects again. A new client does not sleep, so new clients show the time of the servers.
 */
final class EnsembleFailover implements Measurement {

    private static final int KILLS = 9;
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Duration PACE = Duration.ofMillis(10);

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        Servers servers = peer.start();
        List<String> addresses = List.of(servers.addresses().split(",", -1));
        long[] connectedNanos = new long[KILLS];
        long[] pacedNanos = new long[KILLS];
        for (int i = 0; i < KILLS; i++) {
            int leader = awaitLeader(addresses);
            List<String> others = new ArrayList<>(addresses);
            others.remove(leader);
            String followers = String.join(",", others);
            try (ZooKeeperClient client = ZooKeeperClient.connect(followers)) {
                client.create();
                long begin = System.nanoTime();
                servers.kill(leader);
                FutureTask<Long> paced = new FutureTask<>(() -> firstWriteOfNewClients(followers));
                new Thread(paced).start();
                client.create();
                connectedNanos[i] = System.nanoTime() - begin;
                pacedNanos[i] = paced.get(LIMIT.toSeconds(), TimeUnit.SECONDS) - begin;
            }
            servers.restart(leader);
        }
        figures.addMedianMillis("kill of the ensemble's leader to next write of a connected client", connectedNanos);
        figures.addMedianMillis("the same with a new client each 10 ms", pacedNanos);
    }

    /** {@return the index of the leader} */
    private static int awaitLeader(List<String> addresses) throws Exception {
        Waiting.until(
                "all follow one leader",
                LIMIT,
                () -> Collections.frequency(modes(addresses), "follower") == addresses.size() - 1
                        && modes(addresses).contains("leader"));
        return modes(addresses).indexOf("leader");
    }

    /** {@return the time at which the first of the clients has created a znode} */
    private static long firstWriteOfNewClients(String addresses) throws Exception {
        BlockingQueue<Long> written = new LinkedBlockingQueue<>();
        List<ZooKeeperClient> clients = new ArrayList<>();
        Long first = null;
        while (first == null) {
            clients.add(ZooKeeperClient.connectAndCreate(addresses, () -> written.add(System.nanoTime())));
            first = written.poll(PACE.toNanos(), TimeUnit.NANOSECONDS);
        }
        clients.forEach(client -> new Thread(client::close).start()); // most of them sleep
        return first;
    }

    private static List<String> modes(List<String> addresses) {
        return addresses.stream().map(EnsembleFailover::mode).toList();
    }

    /** {@return the server's own word for its role, or an empty string if it does not serve clients} */
    private static String mode(String address) {
        String[] parts = address.split(":", -1);
        try (Socket socket = new Socket(parts[0], Integer.parseInt(parts[1]))) {
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            return answer.lines()
                    .filter(line -> line.startsWith("Mode: "))
                    .map(line -> line.substring("Mode: ".length()))
                    .findFirst()
                    .orElse("");
        } catch (IOException down) {
            return "";
        }
    }
}
