package io.embeddedcluster.sql.internal.wire;

import io.embeddedcluster.internal.passage.WaitingBytes;
import io.embeddedcluster.sql.internal.text.SqlScanner;
import io.embeddedcluster.sql.internal.text.SqlStatement;
import io.embeddedcluster.sql.internal.text.Verb;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The testkit's own protocol for a database without a socket. A request names a call of JDBC, and has its text. Values and rows stay in the JVM.
 * The messages have the frames of PostgreSQL.
 */
public final class CallProtocol implements Protocol {
    /** The type of the request that opens a connection. */
    public static final char LOGIN = 'L';

    /** The type of a request with auto-commit. */
    public static final char AT_ONCE = 'A';

    /** The type of a request without auto-commit. */
    public static final char IN_TRANSACTION = 'T';

    /** The number of rows in an answer that has no rows, although its transaction has written. */
    public static final long WRITTEN_WITHOUT_ROWS = Long.MIN_VALUE;

    private final Session session = new Session();
    private final SqlScanner scanner = new SqlScanner(false, false);
    private boolean isAnswered = true;

    /** {@return a request with the number of its call and its SQL, or an answer with its number of rows and its SQLSTATE} */
    public static byte[] message(char type, long number, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        ByteBuffer message = ByteBuffer.allocate(PostgresMessages.HEAD_BYTES + Long.BYTES + bytes.length);
        return message.put((byte) type)
                .putInt(message.remaining())
                .putLong(number)
                .put(bytes)
                .array();
    }

    /** Waits for one whole {@link #message}, and returns its number. */
    public static long readNumber(DataInputStream in) throws IOException {
        in.skipNBytes(1);
        int sizeBytes = in.readInt();
        long number = in.readLong();
        in.skipNBytes((long) sizeBytes - Integer.BYTES - Long.BYTES);
        return number;
    }

    private static ByteBuffer textOf(ByteBuffer message) {
        return message.duplicate().position(PostgresMessages.HEAD_BYTES + Long.BYTES);
    }

    @Override
    public Session session() {
        return session;
    }

    @Override
    public @Nullable Request nextRequest(WaitingBytes ofClient) {
        ByteBuffer message = PostgresMessages.take(ofClient);
        if (message == null) {
            return null;
        }
        session.isInTransaction = message.get(0) == IN_TRANSACTION;
        return message.get(0) == LOGIN
                ? Request.of(message, Verb.LOGIN)
                : new Request(message, scanner.scan(textOf(message)));
    }

    @Override
    public boolean wantsParts() {
        return false;
    }

    @Override
    public @Nullable ByteBuffer nextPart(WaitingBytes ofClient) {
        return null;
    }

    @Override
    public void expectAnswer(ByteBuffer request) {
        isAnswered = false;
    }

    @Override
    public @Nullable ByteBuffer nextMessage(WaitingBytes ofServer) {
        ByteBuffer message = PostgresMessages.take(ofServer);
        if (message != null) {
            long count = message.getLong(PostgresMessages.HEAD_BYTES);
            session.rowCount = count == WRITTEN_WITHOUT_ROWS ? 0 : count;
            session.hasWritten = count == WRITTEN_WITHOUT_ROWS ? Optional.of(true) : Optional.empty();
            session.sqlState = StandardCharsets.UTF_8.decode(textOf(message)).toString();
            isAnswered = true;
        }
        return message;
    }

    @Override
    public boolean isAnswered() {
        return isAnswered;
    }

    @Override
    public boolean isUnasked(ByteBuffer message) {
        return false;
    }

    @Override
    public Optional<ByteBuffer> question() {
        return Optional.empty();
    }

    @Override
    public boolean canFail(Request request, SqlStatement statement, SqlError error) {
        return false;
    }

    @Override
    public Detour fail(Request request, SqlStatement statement, SqlError error) {
        throw refusal();
    }

    // Reference databases#h2-in-memory: You cannot inject `deadlock`, `serialization-failure`, `end-session` or
    // `read-only`, because the state of H2 after such a fault would differ from production.
    /** {@return the exception for a fault that needs a real server} */
    public static IllegalArgumentException refusal() {
        return new IllegalArgumentException(
                "an error of the server with H2, whose state afterwards is not the state of production (expected: a lost request or answer, or a real PostgreSQL or MySQL)");
    }
}
