package io.embeddedcluster.parity.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;

/** Our brokers or the real ones, with one connection to each at a time. */
final class FuzzedServer implements Closeable {

    /** The user of connections that log in. */
    static final String USER = "fuzz";

    static final String PASSWORD = "secret";

    private static final int PATIENCE_MILLIS = 30_000;

    /** Replaces the answer if the broker closes the connection. */
    static final Map<String, Object> CLOSED = Map.of("connection", "closed");

    /** Replaces an answer that does not come in time. */
    static final Map<String, Object> SILENT = Map.of("connection", "no answer in " + PATIENCE_MILLIS + " ms");

    /** Replaces the answer to a request that has none. */
    static final Map<String, Object> NONE = Map.of("connection", "open");

    private static final byte[] CLIENT_ID = "fuzz".getBytes(StandardCharsets.UTF_8);

    private final List<InetSocketAddress> brokers;
    private final List<Socket> connections = new ArrayList<>();
    private final Aliases aliases;
    private final boolean logsIn;

    /** Connects to the brokers in the order of their node ids, which start at 1. */
    FuzzedServer(String addresses) {
        this(addresses, new Aliases(), false);
    }

    private FuzzedServer(String addresses, Aliases aliases, boolean logsIn) {
        this.aliases = aliases;
        this.logsIn = logsIn;
        this.brokers = List.of(addresses.split(",")).stream()
                .map(each -> each.split(":"))
                .map(each -> new InetSocketAddress(each[0], Integer.parseInt(each[1])))
                .toList();
        brokers.forEach(broker -> {
            aliases.of("port", broker.getPort());
            connections.add(new Socket());
        });
    }

    /** Returns the same brokers at the addresses of another listener, on which each connection logs in as {@link #USER}. */
    FuzzedServer withLoginAt(String addresses) {
        return new FuzzedServer(addresses, aliases, true);
    }

    /** Sends a request, and waits for its answer. */
    Map<String, Object> ask(int broker, FuzzedApi api, int version, Map<String, Object> request) throws IOException {
        send(broker, api, (short) version, request);
        return receive(broker, api, (short) version, request);
    }

    void send(int broker, FuzzedApi api, short version, Map<String, Object> request) throws IOException {
        Schema schema = api.key().messageType.requestSchemas()[version];
        send(broker, api.key(), version, Messages.forServer(schema, request, aliases));
        if (!api.isAnswered(request)) {
            // The answer to this second request shows that the first one has no answer.
            send(
                    broker,
                    ApiKeys.API_VERSIONS,
                    (short) 0,
                    new Struct(ApiKeys.API_VERSIONS.messageType.requestSchemas()[0]));
        }
    }

    private void send(int broker, ApiKeys key, short version, Struct body) throws IOException {
        boolean isFlexible = key.requestHeaderVersion(version) >= 2;
        int size = 10 + CLIENT_ID.length + (isFlexible ? 1 : 0) + body.sizeOf();
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + size).putInt(size);
        frame.putShort(key.id)
                .putShort(version)
                .putInt(key.id)
                .putShort((short) CLIENT_ID.length)
                .put(CLIENT_ID);
        if (isFlexible) {
            frame.put((byte) 0);
        }
        body.writeTo(frame);
        try {
            connection(broker).getOutputStream().write(frame.array());
        } catch (SocketException closed) {
            // The next read reports the closed connection.
        }
    }

    private Socket connection(int broker) throws IOException {
        Socket connection = connections.get(broker - 1);
        if (!connection.isConnected() || connection.isClosed()) {
            connection = new Socket();
            connection.setTcpNoDelay(true);
            connection.setSoTimeout(PATIENCE_MILLIS);
            connection.connect(brokers.get(broker - 1), PATIENCE_MILLIS);
            connections.set(broker - 1, connection);
            if (logsIn) {
                logIn(broker);
            }
        }
        return connection;
    }

    private void logIn(int broker) throws IOException {
        ask(broker, new FuzzedApi(ApiKeys.SASL_HANDSHAKE), 1, Map.of("mechanism", "PLAIN"));
        ByteBuffer token = StandardCharsets.UTF_8.encode("\0" + USER + "\0" + PASSWORD);
        assertThat(ask(broker, new FuzzedApi(ApiKeys.SASL_AUTHENTICATE), 0, Map.of("auth_bytes", token)))
                .containsEntry("error_code", (short) 0);
    }

    Map<String, Object> receive(int broker, FuzzedApi api, short version, Map<String, Object> request)
            throws IOException {
        Socket connection = connections.get(broker - 1);
        try {
            DataInputStream in = new DataInputStream(connection.getInputStream());
            byte[] frame = new byte[in.readInt()];
            in.readFully(frame);
            ByteBuffer buffer = ByteBuffer.wrap(frame);
            int correlationId = buffer.getInt();
            if (correlationId == ApiKeys.API_VERSIONS.id && !api.isAnswered(request)) {
                return NONE;
            }
            if (api.key().responseHeaderVersion(version) >= 1) {
                buffer.get();
            }
            Schema schema = api.key().messageType.responseSchemas()[version];
            Map<String, Object> answer = Messages.tree(schema.read(buffer), api, aliases);
            if (buffer.hasRemaining()) {
                answer.put("bytes left over", buffer.remaining());
            }
            return answer;
        } catch (EOFException | SocketException closed) {
            connection.close();
            return CLOSED;
        } catch (SocketTimeoutException silent) {
            connection.close();
            return SILENT;
        }
    }

    @Override
    public void close() throws IOException {
        for (Socket connection : connections) {
            connection.close();
        }
    }
}
