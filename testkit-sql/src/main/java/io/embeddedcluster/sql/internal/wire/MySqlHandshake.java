package io.embeddedcluster.sql.internal.wire;

import java.nio.ByteBuffer;

/** The capabilities on which a client and a server have agreed. They decide which message ends an answer. */
final class MySqlHandshake {

    private static final long NO_MARIADB = 1;
    private static final long COMPRESSION = 1 << 5 | 1 << 26;
    private static final long PROTOCOL_41 = 1 << 9;
    private static final long TLS = 1 << 11;
    private static final long DEPRECATE_EOF = 1 << 24;
    private static final long QUERY_ATTRIBUTES = 1 << 27;

    /** MySQL and MariaDB each have a flag. */
    private static final long OPTIONAL_COLUMNS = 1 << 25 | 1L << 36;

    private long flags;
    private boolean isMariaDb;

    /** {@return the greeting for the client} */
    ByteBuffer readGreeting(ByteBuffer greeting, boolean allowsTls) {
        ByteBuffer copy = MySqlPackets.copy(greeting);
        ByteBuffer payload = MySqlPackets.payload(copy);
        if (Byte.toUnsignedInt(payload.get(0)) == MySqlPackets.ERROR) {
            return copy;
        }
        int endOfVersion = 1;
        while (payload.get(endOfVersion) != 0) {
            endOfVersion++;
        }
        // The id of the connection and a part of the salt come first. The flags then have three parts.
        int index = endOfVersion + 14;
        flags = withMariaDb(
                payload.getChar(index) | payload.getChar(index + 5) << Character.SIZE, payload.getInt(index + 14));
        isMariaDb = (flags & NO_MARIADB) == 0;
        if (!allowsTls) {
            payload.putChar(index, (char) (flags & ~TLS));
        }
        return copy;
    }

    private static long withMariaDb(int common, int ofMariaDb) {
        return Integer.toUnsignedLong(common) | ((common & NO_MARIADB) == 0 ? (long) ofMariaDb << Integer.SIZE : 0);
    }

    void readLogin(ByteBuffer payload) {
        if ((payload.getChar(0) & PROTOCOL_41) == 0) {
            throw new UnreadableException("a protocol before MySQL 4.1");
        }
        flags &= withMariaDb(payload.getInt(0), payload.getInt(28));
        if ((flags & (TLS | COMPRESSION)) != 0) {
            throw new UnreadableException((flags & TLS) != 0 ? "TLS" : "compression");
        }
    }

    boolean hasEofPackets() {
        return (flags & DEPRECATE_EOF) == 0;
    }

    boolean hasQueryAttributes() {
        return (flags & QUERY_ATTRIBUTES) != 0;
    }

    boolean mayOmitColumns() {
        return (flags & OPTIONAL_COLUMNS) != 0;
    }

    ByteBuffer query(String sql) {
        return MySqlPackets.of(0, (char) MySqlPackets.QUERY + (hasQueryAttributes() ? "\0\1" : "") + sql);
    }

    boolean isMariaDb() {
        return isMariaDb;
    }

    String product() {
        return isMariaDb ? "MariaDB" : "MySQL";
    }
}
