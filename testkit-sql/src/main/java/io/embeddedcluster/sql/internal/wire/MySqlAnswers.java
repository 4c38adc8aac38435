package io.embeddedcluster.sql.internal.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Follows the messages of MySQL until a command has its whole answer. */
final class MySqlAnswers {

    static final int DEADLOCK = 1213;

    private static final int PROGRESS = 0xFFFF;
    private static final int FILE_REQUEST = 0xFB;
    private static final int IN_TRANSACTION = 1;
    private static final int AUTO_COMMIT = 1 << 1;
    private static final int MORE_RESULTS = 1 << 3;
    private static final int HAS_CURSOR = 1 << 6;
    private static final int NO_BACKSLASH_ESCAPES = 1 << 9;
    private static final int READ_ONLY_TRANSACTION = 1 << 13;
    private static final Pattern MET_ROWS = Pattern.compile("(matched|Records): [1-9]");

    /** The next message of the server. */
    enum Expected {
        NOTHING,
        LOGIN,
        ONE_MESSAGE,
        PREPARATION,
        RESULT,
        END_OF_COLUMNS,
        ROWS
    }

    private final Session session;
    private final MySqlHandshake handshake;
    private final IntConsumer whenPrepared;
    private Expected expected = Expected.NOTHING;

    /** The descriptions of columns and parameters that come before the expected message. */
    private long skippedCount;

    private int status;

    /** The index of the status in the payload of the last message; 0 if it has no status. */
    private int statusIndex;

    private int preparedId;
    private int errorCode;
    private boolean wantsFile;

    /** @param whenPrepared gets the id of a new prepared statement */
    MySqlAnswers(Session session, MySqlHandshake handshake, IntConsumer whenPrepared) {
        this.session = session;
        this.handshake = handshake;
        this.whenPrepared = whenPrepared;
    }

    void expect(Expected first) {
        expected = first;
    }

    boolean isComplete() {
        return expected == Expected.NOTHING && skippedCount == 0;
    }

    boolean hasBackslashEscapes() {
        return (status & NO_BACKSLASH_ESCAPES) == 0;
    }

    boolean isReadOnly() {
        return (status & READ_ONLY_TRANSACTION) != 0;
    }

    int preparedId() {
        return preparedId;
    }

    /** {@return the last message with a status that shows no transaction} */
    ByteBuffer withoutTransaction(ByteBuffer message) {
        if (statusIndex == 0) {
            return message;
        }
        ByteBuffer copy = MySqlPackets.copy(message);
        MySqlPackets.payload(copy).putChar(statusIndex, (char) (status & ~(IN_TRANSACTION | READ_ONLY_TRANSACTION)));
        return copy;
    }

    /** {@return the code if the last message was an error, and otherwise 0} */
    int errorCode() {
        return errorCode;
    }

    /** A command has the sequence number 0, and can follow a login at once. */
    boolean wantsPart(int sequence) {
        return wantsFile || (expected == Expected.LOGIN && sequence != 0);
    }

    void notePart(ByteBuffer payload) {
        wantsFile &= payload.hasRemaining();
    }

    void read(ByteBuffer payload) {
        int first = Byte.toUnsignedInt(payload.get(0));
        statusIndex = 0;
        errorCode = first == MySqlPackets.ERROR ? payload.getChar(1) : 0;
        if (first == MySqlPackets.ERROR) {
            readError(payload);
        } else if (skippedCount > 0) {
            skippedCount--;
        } else {
            expected = switch (expected) {
                case NOTHING, ONE_MESSAGE -> Expected.NOTHING;
                case LOGIN -> first == MySqlPackets.OK ? readOk(payload) : Expected.LOGIN;
                case PREPARATION -> readPreparation(payload);
                case RESULT -> first == MySqlPackets.OK ? readWrite(payload) : readResult(first, payload);
                case END_OF_COLUMNS ->
                    (payload.getChar(3) & HAS_CURSOR) == 0 ? Expected.ROWS : readStatus(payload.position(3));
                case ROWS -> readRow(first, payload);
            };
        }
    }

    /** An error has no status. Only a deadlock undoes more than its statement. */
    private void readError(ByteBuffer payload) {
        if (errorCode == PROGRESS) {
            return;
        }
        session.sqlState = payload.get(3) == '#'
                ? StandardCharsets.ISO_8859_1.decode(payload.slice(4, 5)).toString()
                : "HY000";
        session.isAborted = errorCode == DEADLOCK;
        session.isInTransaction &= errorCode != DEADLOCK;
        expected = Expected.NOTHING;
        skippedCount = 0;
    }

    private Expected readOk(ByteBuffer payload) {
        session.isLoggedIn = true;
        session.rowCount += MySqlPackets.number(payload.position(1));
        long unusedInsertId = MySqlPackets.number(payload);
        return readStatus(payload);
    }

    // Reference databases#hidden-writes: MySQL, MariaDB | Each call of a routine. Also each write that has matched a
    // row or caused a warning, even if it has changed no row | if `drain` is a stored function
    /**
     * MySQL tells of the writes of a transaction only after a setting, or with a question that would replace the warnings. But a write that has changed
     * no row runs triggers only if it has met a row. It then counts this row, or warns of it.
     */
    private Expected readWrite(ByteBuffer payload) {
        Expected next = readOk(payload);
        if (session.rowCount == 0
                && (payload.getChar() > 0
                        || MET_ROWS.matcher(StandardCharsets.ISO_8859_1.decode(payload))
                                .find())) {
            session.hasWritten = Optional.of(true);
        }
        return next;
    }

    private Expected readStatus(ByteBuffer payload) {
        statusIndex = payload.position();
        int flags = payload.getChar();
        status = flags;
        session.isInTransaction = (flags & IN_TRANSACTION) != 0;
        session.isAutoCommit = (flags & AUTO_COMMIT) != 0;
        session.isAborted = false;
        return (flags & MORE_RESULTS) == 0 ? Expected.NOTHING : Expected.RESULT;
    }

    private Expected readPreparation(ByteBuffer payload) {
        preparedId = payload.getInt(1);
        whenPrepared.accept(preparedId);
        boolean hasColumns = payload.limit() <= 12 || payload.get(12) != 0;
        skippedCount = IntStream.of(payload.getChar(5), payload.getChar(7))
                .filter(count -> count > 0)
                .map(count -> (hasColumns ? count : 0) + (handshake.hasEofPackets() ? 1 : 0))
                .sum();
        return Expected.NOTHING;
    }

    private Expected readResult(int first, ByteBuffer payload) {
        if (first == FILE_REQUEST) {
            wantsFile = true;
            return Expected.RESULT;
        }
        long columnCount = MySqlPackets.number(payload);
        skippedCount = handshake.mayOmitColumns() && payload.hasRemaining() && payload.get() == 0 ? 0 : columnCount;
        return handshake.hasEofPackets() ? Expected.END_OF_COLUMNS : Expected.ROWS;
    }

    /** A row with a value of 16 MiB also begins with the mark of the end. */
    private Expected readRow(int first, ByteBuffer payload) {
        if (first != MySqlPackets.END || payload.limit() == MySqlPackets.FULL_BYTES) {
            session.rowCount++;
            return Expected.ROWS;
        }
        return handshake.hasEofPackets() ? readStatus(payload.position(3)) : readOk(payload);
    }
}
