package io.embeddedcluster.sql.internal.memory;

import io.embeddedcluster.sql.internal.wire.CallProtocol;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import org.jspecify.annotations.Nullable;

/** The socket of one connection. As with a real driver, a call has no time limit unless the application sets a limit. Threading: any thread. */
final class CallChannel {
    private final Socket socket = new Socket(java.net.Proxy.NO_PROXY);
    private final DataInputStream answers;

    CallChannel(int port) throws SQLException {
        try {
            socket.setTcpNoDelay(true);
            socket.connect(MemoryServer.address(port));
            answers = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        } catch (IOException e) {
            throw lost("08001", e);
        }
    }

    /** @param limitMillis 0 for no limit */
    synchronized @Nullable Object call(char type, String sql, int limitMillis, PendingCall call) throws SQLException {
        try (call) {
            socket.setSoTimeout(limitMillis);
            socket.getOutputStream().write(CallProtocol.message(type, call.number, sql));
            long unusedRowCount = CallProtocol.readNumber(answers);
            return call.result();
        } catch (IOException e) {
            // Reference databases#h2-in-memory: H2 in memory has no socket for a proxy, so the testkit puts its own
            // JDBC driver in front of H2. A lost connection gives SQLSTATE 08006.
            throw lost("08006", e);
        }
    }

    private SQLException lost(String sqlState, IOException cause) {
        close();
        return new SQLNonTransientConnectionException("the database is not reachable", sqlState, cause);
    }

    boolean isClosed() {
        return socket.isClosed();
    }

    void close() {
        MemoryServer.closeQuietly(socket);
    }
}
