package io.embeddedcluster.redis.internal.replication;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.effect.Effect;
import io.embeddedcluster.redis.internal.effect.EffectReader;
import io.embeddedcluster.redis.internal.effect.EffectWriter;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Numbers;
import io.embeddedcluster.redis.internal.wire.RequestException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The master, as its replica sees it.
 *
 * <pre>
 *            connect            stream opens         data or CONTINUE
 *   CONNECT --------&gt; CONNECTING ----------&gt; SYNC -------------------&gt; CONNECTED
 *      ^                  |                    |                          |
 *      +------------------+--------------------+--------------------------+
 *                              the stream has ended
 * </pre>
 */
final class MasterLink {

    /** The names are those of {@code ROLE}. */
    enum State {
        CONNECT,
        CONNECTING,
        SYNC,
        CONNECTED
    }

    /** A replica confirms at least after so many bytes, because its master limits the bytes without a confirmation. */
    private static final int CONFIRMED_BYTES = 256 << 10;

    private final Host host;
    private final Replication replication;
    private final Directory directory;
    private final String masterHost;
    private final int masterPort;
    private State state = State.CONNECT;
    private @Nullable Connection connection;
    private int database;
    private long confirmedOffset;
    private long lastHeardMillis;
    private long downSinceSecond = -1;

    MasterLink(Host host, Replication replication, Directory directory, String masterHost, int masterPort) {
        this.host = host;
        this.replication = replication;
        this.directory = directory;
        this.masterHost = masterHost;
        this.masterPort = masterPort;
    }

    boolean isTo(String otherHost, int otherPort) {
        return masterHost.equalsIgnoreCase(otherHost) && masterPort == otherPort;
    }

    String masterHost() {
        return masterHost;
    }

    int masterPort() {
        return masterPort;
    }

    State state() {
        return state;
    }

    boolean isUp() {
        return state == State.CONNECTED;
    }

    /** {@return for how long the master has been silent} */
    long silentMillis() {
        return host.clock().millis() - lastHeardMillis;
    }

    /** {@return since when there is no connection, in seconds since 1970; -1 if there never was one} */
    long downSinceSecond() {
        return downSinceSecond;
    }

    void connect() {
        connect(false);
    }

    /** @param isHandover whether the master is still a replica, and this server has been its master so far */
    void connect(boolean isHandover) {
        if (state == State.CONNECT) {
            // Reference redis#formats: If `REPLICAOF` names a server outside the cluster, the replication never starts.
            // For clients, `PSYNC` is an unknown command.
            directory.find(masterHost, masterPort).ifPresent(name -> {
                state = State.CONNECTING;
                lastHeardMillis = host.clock().millis();
                Connection opened = new Connection();
                connection = opened;
                opened.stream = host.network().connect(name, opened);
                List<Object> request = new ArrayList<>(List.of(
                        "PSYNC",
                        replication.id(),
                        replication.offset() + 1,
                        host.network().port(),
                        replication.announcedHost()));
                if (isHandover) {
                    request.add("FAILOVER");
                }
                opened.send(request.toArray());
            });
        }
    }

    void disconnect() {
        Connection ending = connection;
        if (ending != null) {
            connection = null;
            ending.close();
        }
        if (state == State.CONNECTED) {
            downSinceSecond = replication.second();
        }
        state = State.CONNECT;
    }

    /** Tells the master which part of the stream this replica has applied. */
    void confirm() {
        Connection confirming = connection;
        long offset = replication.offset();
        if (isUp() && confirming != null) {
            confirmedOffset = offset;
            replication
                    .data()
                    .whenVisible(() -> confirming.send("REPLCONF", "ACK", offset, "FACK", replication.durableOffset()));
        }
    }

    /** One connection to the master. A new connection begins with a new reader. */
    private final class Connection implements StreamHandler {

        private final EffectReader reader = new EffectReader(database);
        /** The bytes that have arrived, and belong to no complete group yet. */
        private ByteBuffer received = ByteBuffer.allocate(0);

        /** The pieces of the snapshot that have arrived. */
        private final Queue<ByteBuffer> snapshot = new ArrayDeque<>(1);

        private long readPosition;
        private @Nullable Stream stream;

        void send(Object... words) {
            if (stream != null) {
                stream.send(EffectWriter.command(Call.command(words)));
            }
        }

        void close() {
            if (stream != null) {
                stream.close();
            }
        }

        @Override
        public void onOpen() {
            state = State.SYNC;
        }

        @Override
        public void onBytes(ByteBuffer bytes) {
            lastHeardMillis = host.clock().millis();
            received = received.hasRemaining()
                    ? ByteBuffer.allocate(received.remaining() + bytes.remaining())
                            .put(received)
                            .put(bytes.duplicate())
                            .flip()
                    : bytes.duplicate();
            reader.add(bytes);
            try {
                Optional<List<Effect>> group = reader.next();
                while (group.isPresent() && connection == this) {
                    handle(group.get());
                    group = reader.next();
                }
            } catch (RequestException damage) {
                lost("the stream is damaged: " + damage.getMessage());
            }
        }

        private void handle(List<Effect> group) {
            ByteBuffer bytes = takeBytes();
            if (!isUp()) {
                begin(group.get(0).command());
                return;
            }
            List<Bytes> first =
                    group.isEmpty() ? List.of(Bytes.EMPTY) : group.get(0).command();
            if (first.get(0).isWord("replconf") && first.get(1).isWord("sync")) {
                replication.syncForMaster(MasterLink.this::confirm);
            } else if (first.get(0).isWord("replconf")) {
                confirm();
            } else if (!first.get(0).isWord("ping")) {
                replication.data().apply(group);
            }
            database = reader.database();
            replication.received(bytes);
            if (replication.offset() - confirmedOffset > CONFIRMED_BYTES) {
                confirm();
            }
        }

        private ByteBuffer takeBytes() {
            int length = (int) (reader.position() - readPosition);
            readPosition = reader.position();
            ByteBuffer taken = received.slice(received.position(), length);
            received.position(received.position() + length);
            return taken;
        }

        /** Handles the answer of the master to {@code PSYNC}. */
        private void begin(List<Bytes> answer) {
            if (answer.get(0).isWord("piece") && answer.size() == 2) {
                snapshot.add(ByteBuffer.wrap(answer.get(1).array()));
                send("READ", readPosition);
                return;
            }
            if (answer.get(0).isWord("continue")) {
                replication.continued(answer.get(1).text());
            } else if (answer.get(0).isWord("fullresync")) {
                long offset = Numbers.whole(answer.get(2)).orElseThrow();
                snapshot.add(ByteBuffer.wrap(answer.get(3).array()));
                replication.replaced(answer.get(1).text(), offset, snapshot);
            } else {
                lost("the master refuses: " + answer.get(0));
                return;
            }
            state = State.CONNECTED;
            replication.connected();
            confirm();
        }

        private void lost(String reason) {
            if (connection == this) {
                host.journal()
                        .record("master-link-down", "master=" + masterHost + ":" + masterPort + " reason=" + reason);
                disconnect();
            }
        }

        @Override
        public void onClosed(String reason) {
            boolean wasUp = isUp();
            lost(reason);
            if (wasUp) {
                connect();
            }
        }
    }
}
