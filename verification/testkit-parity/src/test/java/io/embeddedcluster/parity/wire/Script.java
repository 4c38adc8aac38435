package io.embeddedcluster.parity.wire;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** One run of a scenario with one server or ensemble, and its records. */
final class Script implements AutoCloseable {

    /** The default server for clients. */
    static final int HERE = 0;

    /** Another server of the ensemble. */
    static final int THERE = 1;

    /** The third server of the ensemble. */
    static final int ELSEWHERE = 2;

    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private static final Set<String> FIXED = Set.of("/zookeeper", "/zookeeper/config", "/zookeeper/quota");

    private final Servers servers;
    private final int home;
    private final List<InetSocketAddress> addresses;
    private final List<WireClient> watchers = new ArrayList<>();
    private final Normaliser normaliser = new Normaliser();
    private final List<WireClient> clients = new ArrayList<>();
    private final List<RecordedExchange> exchanges = new ArrayList<>();

    /**
     * Starts a run.
     *
     * @param home the number of the server that is {@link #HERE}; the next servers are {@link #THERE} and {@link #ELSEWHERE}
     */
    Script(Servers servers, int home) throws IOException {
        this.servers = servers;
        this.home = home;
        addresses = new ArrayList<>(servers.addresses());
        Collections.rotate(addresses, -home);
        // This request only finds the first zxid of the scenario, so it is not recorded.
        for (InetSocketAddress server : addresses) {
            WireClient watcher = new WireClient("watcher", server, normaliser, exchanges, () -> {});
            clients.add(watcher);
            watchers.add(watcher.connect());
            // Some servers require authentication first.
            watcher.unrecorded(-4, Requests.auth("digest", "watcher:watches"));
        }
        catchUp();
        normaliser.base(watchers.get(HERE).ping());
        exchanges.clear();
    }

    /** {@return the zxid from which the scenario counts} */
    long base() {
        return normaliser.base();
    }

    /** {@return a client with a new session} */
    WireClient client(String name) throws IOException {
        return client(name, HERE);
    }

    /** {@return a client with a new session on this server} */
    WireClient client(String name, int server) throws IOException {
        return unconnected(name, server).connect();
    }

    /** {@return a client that has not sent anything yet} */
    WireClient unconnected(String name) throws IOException {
        return unconnected(name, HERE);
    }

    /** {@return a client of this server that has not sent anything yet} */
    WireClient unconnected(String name, int server) throws IOException {
        WireClient client = new WireClient(name, addresses.get(server), normaliser, exchanges, () -> catchUp(server));
        clients.add(client);
        return client;
    }

    /**
     * Waits until a server has all acknowledged writes, and has handled all requests that it refuses without an answer. The real leader
     * does not wait for a sync. So the method first gets the zxid from a sync on a follower, and then waits for this zxid.
     */
    void catchUp(int server) throws IOException {
        for (WireClient each : watchers) {
            each.sync();
            normaliser.told(each.ping());
        }
        WireClient watcher = watchers.get(server);
        long deadlineNanos = System.nanoTime() + PATIENCE.toNanos();
        while (watcher.ping() < normaliser.highest()) {
            if (System.nanoTime() > deadlineNanos) {
                throw new AssertionError("server " + server + " has not come to zxid 0x"
                        + Long.toHexString(normaliser.highest()) + " within " + PATIENCE);
            }
        }
    }

    /** Waits until each server has all acknowledged writes. */
    void catchUp() throws IOException {
        for (int server = 0; server < addresses.size(); server++) {
            catchUp(server);
        }
    }

    /** {@return whether this server is the leader of the ensemble} */
    boolean leads(int server) {
        return (home + server) % addresses.size() == addresses.size() - 1;
    }

    /** Stops two of three servers. The remaining one is the first follower. */
    void leaveOne() throws IOException {
        servers.leaveOne();
    }

    List<RecordedExchange> exchanges() {
        return exchanges;
    }

    /** Deletes all znodes, except those that each server has from the start. */
    static void cleanUp(Servers servers) throws IOException {
        WireClient cleaner = new WireClient(
                        "cleaner", servers.addresses().get(HERE), new Normaliser(), new ArrayList<>(), () -> {})
                .connect();
        cleaner.unrecorded(-4, Requests.auth("digest", AclScenarios.SUPER_PROOF));
        deleteBelow("", cleaner);
        cleaner.end();
    }

    private static void deleteBelow(String path, WireClient cleaner) throws IOException {
        for (String name : cleaner.childrenOf(path.isEmpty() ? "/" : path)) {
            String child = path + "/" + name;
            deleteBelow(child, cleaner);
            if (!FIXED.contains(child)) {
                cleaner.unrecorded(1, Requests.delete(child));
            }
        }
    }

    /** Ends all sessions of the scenario, so that none of them expires later. */
    @Override
    public void close() throws IOException {
        for (WireClient client : clients) {
            client.end();
        }
    }
}
