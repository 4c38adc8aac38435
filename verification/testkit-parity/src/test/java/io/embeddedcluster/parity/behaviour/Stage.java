package io.embeddedcluster.parity.behaviour;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.client.ZKClientConfig;

/** The servers, clients and proxies of one test. */
final class Stage implements AutoCloseable {

    /** Longer than any test, so that no session expires. */
    static final int LONG_MILLIS = 60_000;

    private final Servers servers;
    private final Transcript transcript = new Transcript();
    private final List<RecordedClient> clients = new ArrayList<>();
    private final List<CuttableLine> lines = new ArrayList<>();

    Stage(Servers servers) {
        this.servers = servers;
    }

    Servers servers() {
        return servers;
    }

    /** {@return the records so far} */
    Transcript transcript() {
        return transcript;
    }

    /**
     * Connects a client. The first client connects to a follower, the second one to the other follower, the third one to the leader, and so
     * on.
     */
    RecordedClient client(String name) throws Exception {
        return client(name, "");
    }

    /** Connects a client that uses this path as its root. */
    RecordedClient client(String name, String root) throws Exception {
        List<InetSocketAddress> addresses = new ArrayList<>(servers.followersThenLeader());
        Collections.rotate(addresses, -clients.size());
        return connect(new ClientSpec(name, addresses, LONG_MILLIS).withRoot(root));
    }

    /** Connects a client through a proxy. */
    RecordedClient client(String name, CuttableLine line) throws Exception {
        return connect(new ClientSpec(name, List.of(line.address()), LONG_MILLIS));
    }

    /** Connects a client, and returns when it has a session. */
    RecordedClient connect(ClientSpec spec) throws Exception {
        RecordedClient client = begin(spec);
        client.awaitConnection();
        transcript.nameSession(client.zooKeeper().getSessionId(), spec.name());
        return client;
    }

    /** Starts to connect a client. */
    RecordedClient begin(ClientSpec spec) throws Exception {
        RecordedClient client = new RecordedClient(spec, transcript);
        clients.add(client);
        return client;
    }

    /** {@return a proxy in front of a server: 0 and 1 are followers, and 2 is the leader} */
    CuttableLine line(int server) throws IOException {
        CuttableLine line = new CuttableLine(servers.followersThenLeader().get(server));
        lines.add(line);
        return line;
    }

    /** Returns when each server has all writes. */
    void settle() throws Exception {
        for (InetSocketAddress address : servers.followersThenLeader()) {
            try (PlainClient client = new PlainClient(address)) {
                client.zooKeeper().sync("/");
            }
        }
    }

    /** Closes the proxies first, so that no client waits for a cut one. */
    @Override
    public void close() throws IOException {
        for (CuttableLine line : lines) {
            line.close();
        }
        CompletableFuture.allOf(clients.stream()
                        .map(client -> CompletableFuture.runAsync(client::end))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    /**
     * The description of a client.
     *
     * @param name the name in the transcript
     * @param addresses the servers, in the order in which the client tries them
     * @param timeoutMillis the session timeout that the client asks for
     * @param root the path that the client uses as its root; empty for the real root
     * @param sessionId the id of an existing session, or 0 for a new one
     * @param password the password of this session, in hexadecimal
     * @param isReadOnlyEnough whether the client accepts a read-only server
     * @param config the configs of the client
     */
    record ClientSpec(
            String name,
            List<InetSocketAddress> addresses,
            int timeoutMillis,
            String root,
            long sessionId,
            String password,
            boolean isReadOnlyEnough,
            ZKClientConfig config) {

        ClientSpec(String name, List<InetSocketAddress> addresses, int timeoutMillis) {
            this(name, addresses, timeoutMillis, "", 0, "", false, new ZKClientConfig());
        }

        ClientSpec withRoot(String path) {
            return new ClientSpec(name, addresses, timeoutMillis, path, sessionId, password, isReadOnlyEnough, config);
        }

        ClientSpec withSession(long id, byte[] itsPassword) {
            return new ClientSpec(
                    name,
                    addresses,
                    timeoutMillis,
                    root,
                    id,
                    HexFormat.of().formatHex(itsPassword),
                    isReadOnlyEnough,
                    config);
        }

        ClientSpec withReadOnly() {
            return new ClientSpec(name, addresses, timeoutMillis, root, sessionId, password, true, config);
        }

        ClientSpec withProperty(String key, String value) {
            ZKClientConfig changed = new ZKClientConfig();
            changed.setProperty(key, value);
            return new ClientSpec(name, addresses, timeoutMillis, root, sessionId, password, isReadOnlyEnough, changed);
        }
    }
}
