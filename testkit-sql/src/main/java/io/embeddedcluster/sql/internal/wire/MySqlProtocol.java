package io.embeddedcluster.sql.internal.wire;

import io.embeddedcluster.internal.passage.WaitingBytes;
import io.embeddedcluster.sql.internal.text.SqlScanner;
import io.embeddedcluster.sql.internal.text.SqlStatement;
import io.embeddedcluster.sql.internal.text.Verb;
import io.embeddedcluster.sql.internal.wire.MySqlAnswers.Expected;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The protocol of MySQL and MariaDB.
 *
 * @spec https://dev.mysql.com/doc/dev/mysql-server/latest/PAGE_PROTOCOL.html Client/Server Protocol
 */
public final class MySqlProtocol implements Protocol {

    private static final int QUIT = 0x01;
    private static final int QUERY = 0x03;
    private static final int FIELD_LIST = 0x04;
    private static final int STATISTICS = 0x09;
    private static final int DEBUG = 0x0D;
    private static final int CHANGE_USER = 0x11;
    private static final int BINLOG_DUMP = 0x12;
    private static final int PREPARE = 0x16;
    private static final int EXECUTE = 0x17;
    private static final int LONG_DATA = 0x18;
    private static final int CLOSE = 0x19;
    private static final int SET_OPTION = 0x1B;
    private static final int FETCH = 0x1C;
    private static final int BINLOG_DUMP_GTID = 0x1E;
    private static final int RESET_CONNECTION = 0x1F;
    private static final int BULK_EXECUTE = 0xFA;

    private static final int READ_ONLY_SERVER = 1290;
    private static final int READ_ONLY_TRANSACTION = 1792;

    /** With this id, a client of MariaDB executes the statement that it has just prepared. */
    private static final int LAST_PREPARED = -1;

    private static final SqlStatement UNKNOWN = SqlStatement.of(Verb.OTHER);

    private final Session session = new Session();
    private final MySqlHandshake handshake = new MySqlHandshake();
    private final Map<Integer, SqlStatement> prepared = new LinkedHashMap<>();
    private final MySqlAnswers answers = new MySqlAnswers(
            session, handshake, id -> Protocol.remember(prepared, id, prepared.getOrDefault(LAST_PREPARED, UNKNOWN)));
    private final boolean allowsTls;
    private boolean isGreeted;
    private boolean isReadOnly;

    /** @param allowsTls otherwise the link takes the offer of TLS out of the greeting */
    public MySqlProtocol(boolean allowsTls) {
        this.allowsTls = allowsTls;
    }

    @Override
    public Session session() {
        return session;
    }

    @Override
    public @Nullable Request nextRequest(WaitingBytes ofClient) {
        int sizeBytes = MySqlPackets.size(ofClient.waiting());
        if (sizeBytes == 0 || !isGreeted) {
            return null;
        }
        ByteBuffer payload = MySqlPackets.payload(ofClient.waiting().limit(sizeBytes));
        if (!session.isLoggedIn) {
            handshake.readLogin(payload);
            return Request.of(ofClient.take(sizeBytes), Verb.LOGIN);
        }
        List<SqlStatement> statements = statements(payload);
        return new Request(ofClient.take(sizeBytes), statements);
    }

    private List<SqlStatement> statements(ByteBuffer payload) {
        SqlScanner scanner = new SqlScanner(true, answers.hasBackslashEscapes());
        switch (Byte.toUnsignedInt(payload.get())) {
            case QUERY -> {
                return scanner.scan(handshake.hasQueryAttributes() ? behindAttributes(payload) : payload);
            }
            case EXECUTE, BULK_EXECUTE -> {
                return List.of(prepared.getOrDefault(payload.getInt(), UNKNOWN));
            }
            case PREPARE ->
                prepared.put(
                        LAST_PREPARED,
                        scanner.scan(payload).stream().findFirst().orElse(UNKNOWN));
            case CLOSE -> prepared.remove(payload.getInt());
            case CHANGE_USER, RESET_CONNECTION -> {
                prepared.clear();
                return List.of(SqlStatement.of(Verb.ROLLBACK));
            }
            case BINLOG_DUMP, BINLOG_DUMP_GTID -> throw new UnreadableException("replication");
            default -> {}
        }
        return List.of();
    }

    /** Attributes have a bitmap of nulls, a flag, their types with their names, and their values. */
    private static ByteBuffer behindAttributes(ByteBuffer payload) {
        long count = MySqlPackets.number(payload);
        long unusedSetCount = MySqlPackets.number(payload);
        int nullsIndex = payload.position();
        MySqlPackets.skip(payload, count == 0 ? 0 : (count + Byte.SIZE - 1) / Byte.SIZE + 1);
        List<Integer> types = new ArrayList<>();
        for (int index = 0; index < Math.min(count, payload.limit()); index++) {
            int type = payload.getChar() & 0xFF;
            MySqlPackets.skip(payload, MySqlPackets.number(payload));
            if ((payload.get(nullsIndex + index / Byte.SIZE) & (1 << (index % Byte.SIZE))) == 0) {
                types.add(type);
            }
        }
        types.forEach(type -> MySqlPackets.skip(payload, valueBytes(type, payload)));
        return payload;
    }

    /** Only the types of numbers have a fixed size. */
    private static long valueBytes(int type, ByteBuffer payload) {
        return switch (type) {
            case 1 -> Byte.BYTES;
            case 2, 13 -> Short.BYTES;
            case 3, 4, 9 -> Integer.BYTES;
            case 5, 8 -> Long.BYTES;
            default -> MySqlPackets.number(payload);
        };
    }

    @Override
    public boolean wantsParts() {
        return answers.wantsPart(0);
    }

    @Override
    public @Nullable ByteBuffer nextPart(WaitingBytes ofClient) {
        boolean isWanted = ofClient.sizeBytes() >= MySqlPackets.HEAD_BYTES
                && answers.wantsPart(ofClient.waiting().get(MySqlPackets.HEAD_BYTES - 1));
        ByteBuffer part = isWanted ? MySqlPackets.take(ofClient) : null;
        if (part != null) {
            answers.notePart(MySqlPackets.payload(part));
        }
        return part;
    }

    @Override
    public void expectAnswer(ByteBuffer request) {
        session.beginAnswer();
        answers.expect(
                switch (session.isLoggedIn ? Byte.toUnsignedInt(request.get(MySqlPackets.HEAD_BYTES)) : CHANGE_USER) {
                    case QUIT, LONG_DATA, CLOSE -> Expected.NOTHING;
                    case CHANGE_USER -> Expected.LOGIN;
                    case STATISTICS, DEBUG, SET_OPTION -> Expected.ONE_MESSAGE;
                    case PREPARE -> Expected.PREPARATION;
                    case FIELD_LIST, FETCH -> Expected.ROWS;
                    default -> Expected.RESULT;
                });
    }

    @Override
    public @Nullable ByteBuffer nextMessage(WaitingBytes ofServer) {
        ByteBuffer message = MySqlPackets.take(ofServer);
        if (message == null) {
            return null;
        }
        if (!isGreeted) {
            isGreeted = true;
            return handshake.readGreeting(message, allowsTls);
        }
        answers.read(MySqlPackets.payload(message));
        return isReadOnly && answers.errorCode() == READ_ONLY_TRANSACTION
                ? read(MySqlPackets.error(
                        MySqlPackets.sequence(message),
                        READ_ONLY_SERVER,
                        "HY000",
                        "The " + handshake.product()
                                + " server is running with the --read-only option so it cannot execute this statement"))
                : message;
    }

    private ByteBuffer read(ByteBuffer message) {
        answers.read(MySqlPackets.payload(message));
        return message;
    }

    @Override
    public boolean isAnswered() {
        return answers.isComplete();
    }

    @Override
    public boolean isUnasked(ByteBuffer message) {
        return false;
    }

    @Override
    public Optional<ByteBuffer> question() {
        return Optional.empty();
    }

    /** A rollback must be able to undo the request. */
    @Override
    public boolean canFail(Request request, SqlStatement statement, SqlError error) {
        return switch (error) {
            case ENDED_SESSION -> true;
            case DEADLOCK ->
                request.statements().size() == 1 && (statement.verb() == Verb.INSERT || statement.waitsForRows());
            case SERIALIZATION_FAILURE -> false;
        };
    }

    /** The server gets the victim of a deadlock too, because a client sends the types of its parameters only once. */
    @Override
    public Detour fail(Request request, SqlStatement statement, SqlError error) {
        if (error == SqlError.ENDED_SESSION) {
            return new Detour(List.of(), ByteBuffer.allocate(0), false);
        }
        List<ByteBuffer> steps = List.of(query("BEGIN"), request.bytes(), query("ROLLBACK"));
        return new Detour(
                steps.subList(session.commitsAtOnce() ? 0 : 1, steps.size()),
                MySqlPackets.error(
                        MySqlPackets.sequence(request.bytes()) + 1,
                        MySqlAnswers.DEADLOCK,
                        "40001",
                        "Deadlock found when trying to get lock; try restarting transaction"),
                false);
    }

    /** A setting for the whole session would show, and the driver of MySQL would refuse the write itself. */
    @Override
    public ByteBuffer makeReadOnly() {
        isReadOnly = true;
        return query("SET TRANSACTION READ ONLY");
    }

    private ByteBuffer query(String sql) {
        return MySqlPackets.query(handshake.hasQueryAttributes() ? "\0\1" + sql : sql);
    }
}
