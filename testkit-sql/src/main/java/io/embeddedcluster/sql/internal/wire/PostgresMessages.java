package io.embeddedcluster.sql.internal.wire;

import io.embeddedcluster.internal.host.Buffers;
import io.embeddedcluster.internal.passage.WaitingBytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The messages of PostgreSQL after the first: a type, a length that counts itself, and a body. */
final class PostgresMessages {

    static final int HEAD_BYTES = 5;

    /** The name of the link's statement and portal. */
    private static final String OWN_NAME = "embedded_cluster";

    private PostgresMessages() {}

    /** {@return the size of the message at an index; 0 if it is not complete} */
    static int sizeAt(ByteBuffer bytes, int index) {
        if (bytes.limit() - index < HEAD_BYTES) {
            return 0;
        }
        int sizeBytes = Protocol.checkedSize(1 + Integer.toUnsignedLong(bytes.getInt(index + 1)), HEAD_BYTES);
        return sizeBytes > bytes.limit() - index ? 0 : sizeBytes;
    }

    static @Nullable ByteBuffer take(WaitingBytes bytes) {
        int sizeBytes = sizeAt(bytes.waiting(), 0);
        return sizeBytes == 0 ? null : bytes.take(sizeBytes);
    }

    /** {@return the bytes until the next zero, at their old indexes} The body is then behind this zero. */
    static ByteBuffer field(ByteBuffer body) {
        int end = body.position();
        while (body.get(end) != 0) {
            end++;
        }
        ByteBuffer field = body.duplicate().limit(end);
        body.position(end + 1);
        return field;
    }

    static String text(ByteBuffer body) {
        return Buffers.latin1(field(body));
    }

    static ByteBuffer of(char type, String body) {
        return ByteBuffer.allocate(HEAD_BYTES + body.length())
                .put((byte) type)
                .putInt(Integer.BYTES + body.length())
                .put(body.getBytes(StandardCharsets.ISO_8859_1))
                .flip();
    }

    static ByteBuffer error(String severity, String sqlState, String message) {
        return of('E', "S" + severity + "\0V" + severity + "\0C" + sqlState + "\0M" + message + "\0\0");
    }

    /** {@return an error whose hint ends with a further sentence} */
    static ByteBuffer withHint(ByteBuffer error, String sentence) {
        ByteBuffer body = error.duplicate().position(HEAD_BYTES);
        StringBuilder others = new StringBuilder();
        String hint = "H";
        for (String field = text(body); !field.isEmpty(); field = text(body)) {
            if (field.startsWith("H")) {
                hint = field + " ";
            } else {
                others.append(field).append('\0');
            }
        }
        return of('E', others + hint + sentence + "\0\0");
    }

    static ByteBuffer execute(String portal) {
        return of('E', portal + "\0".repeat(1 + Integer.BYTES));
    }

    /** A simple query would destroy the unnamed statement of the client. */
    static ByteBuffer query(String sql) {
        return join(join(statement(sql).toArray(ByteBuffer[]::new)), of('S', ""));
    }

    /** The server skips all messages after an error, so the statement is closed before it runs. Its portal lives on. */
    static List<ByteBuffer> statement(String sql) {
        return List.of(
                of('P', OWN_NAME + "\0" + sql + "\0".repeat(1 + Short.BYTES)),
                of('B', OWN_NAME + "\0" + OWN_NAME + "\0".repeat(1 + 3 * Short.BYTES)),
                closeOwn('S'),
                execute(OWN_NAME),
                closeOwn('P'));
    }

    /** @param kind {@code S} for the statement, or {@code P} for the portal */
    private static ByteBuffer closeOwn(char kind) {
        return of('C', kind + OWN_NAME + "\0");
    }

    static ByteBuffer join(ByteBuffer... parts) {
        ByteBuffer all = ByteBuffer.allocate(
                Stream.of(parts).mapToInt(ByteBuffer::remaining).sum());
        Stream.of(parts).map(ByteBuffer::duplicate).forEach(all::put);
        return all.flip();
    }
}
