package io.embeddedcluster.sql.internal.wire;

import static io.embeddedcluster.sql.internal.wire.MySqlPackets.CLOSE;
import static io.embeddedcluster.sql.internal.wire.MySqlPackets.PREPARE;
import static io.embeddedcluster.sql.internal.wire.MySqlPackets.QUERY;

import io.embeddedcluster.internal.passage.WaitingBytes;
import io.embeddedcluster.sql.internal.text.SqlScanner;
import io.embeddedcluster.sql.internal.text.SqlStatement;
import io.embeddedcluster.sql.internal.text.Verb;
import io.embeddedcluster.sql.internal.wire.MySqlAnswers.Expected;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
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
    private static final int FIELD_LIST = 0x04;
    private static final int STATISTICS = 0x09;
    private static final int DEBUG = 0x0D;
    private static final int CHANGE_USER = 0x11;
    private static final int BINLOG_DUMP = 0x12;
    private static final int EXECUTE = 0x17;
    private static final int LONG_DATA = 0x18;
    private static final int SET_OPTION = 0x1B;
    private static final int FETCH = 0x1C;
    private static final int BINLOG_DUMP_GTID = 0x1E;
    private static final int RESET_CONNECTION = 0x1F;
    private static final int BULK_EXECUTE = 0xFA;

    private static final int PACKET_TOO_LARGE = 1153;

    /** The link keeps and changes no longer text. */
    private static final int MOST_KEPT_BYTES = 1 << 16;

    /** With this id, a client of MariaDB executes the statement that it has just prepared. */
    private static final int LAST_PREPARED = -1;

    private static final Text UNKNOWN = new Text(List.of(SqlStatement.of(Verb.OTHER)), "");

    /** @param kept the whole text if a {@link MySqlDemotion} needs it, and otherwise empty */
    private record Text(List<SqlStatement> statements, String kept) {}

    private final Session session = new Session();
    private final MySqlHandshake handshake = new MySqlHandshake();
    private final Map<Integer, Text> prepared = new LinkedHashMap<>();
    private final MySqlAnswers answers = new MySqlAnswers(session, handshake, this::notePrepared);
    private final boolean allowsTls;
    private boolean isGreeted;
    private String keptText = "";

    /** Null unless the last request is served as after a failover. */
    private @Nullable MySqlDemotion demotion;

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
        Text text = read(payload);
        keptText = text.kept();
        demotion = null;
        return new Request(ofClient.take(sizeBytes), text.statements());
    }

    /** The link closes its own statements at once. */
    private void notePrepared(int id) {
        if (demotion == null) {
            Protocol.remember(prepared, id, prepared.getOrDefault(LAST_PREPARED, UNKNOWN));
        }
    }

    private Text scan(ByteBuffer text) {
        List<SqlStatement> statements = new SqlScanner(true, answers.hasBackslashEscapes()).scan(text);
        boolean isKept =
                text.remaining() <= MOST_KEPT_BYTES && statements.stream().anyMatch(MySqlDemotion::needsText);
        return new Text(
                statements, isKept ? StandardCharsets.ISO_8859_1.decode(text).toString() : "");
    }

    private Text read(ByteBuffer payload) {
        switch (Byte.toUnsignedInt(payload.get())) {
            case QUERY -> {
                return scan(handshake.hasQueryAttributes() ? behindAttributes(payload) : payload);
            }
            case EXECUTE, BULK_EXECUTE -> {
                return prepared.getOrDefault(payload.getInt(), UNKNOWN);
            }
            case PREPARE -> prepared.put(LAST_PREPARED, scan(payload));
            case CLOSE -> prepared.remove(payload.getInt());
            case CHANGE_USER, RESET_CONNECTION -> {
                prepared.clear();
                return new Text(List.of(SqlStatement.of(Verb.ROLLBACK)), "");
            }
            case BINLOG_DUMP, BINLOG_DUMP_GTID -> throw new UnreadableException("replication");
            default -> {}
        }
        return new Text(List.of(), "");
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
    public void serve(Request request, Manner manner, Server server, Runnable then) {
        if (manner.isDemoted() && !request.statements().stream().allMatch(SqlStatement::endsTransaction)) {
            demotion = new MySqlDemotion(request, keptText, session, answers, handshake, server);
            demotion.serve(then);
        } else {
            server.ask(request.bytes(), false, then);
        }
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
        return demotion == null ? message : demotion.forClient(message);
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

    @Override
    public ByteBuffer fatalError(String error) {
        return MySqlPackets.error(1, PACKET_TOO_LARGE, "08S01", error);
    }

    /** The server gets the victim of a deadlock too, because a client sends the types of its parameters only once. */
    @Override
    public Detour fail(Request request, SqlStatement statement, SqlError error) {
        if (error == SqlError.ENDED_SESSION) {
            return new Detour(List.of(), ByteBuffer.allocate(0), false);
        }
        List<ByteBuffer> steps = List.of(handshake.query("BEGIN"), request.bytes(), handshake.query("ROLLBACK"));
        return new Detour(
                steps.subList(session.commitsAtOnce() ? 0 : 1, steps.size()),
                MySqlPackets.error(
                        MySqlPackets.sequence(request.bytes()) + 1,
                        MySqlAnswers.DEADLOCK,
                        "40001",
                        "Deadlock found when trying to get lock; try restarting transaction"),
                false);
    }

    /** The server does not enforce what a function declares, so each stored function counts. */
    @Override
    public Optional<ByteBuffer> questionOfFunction(String name) {
        return Optional.of(handshake.query(
                "SELECT 1 FROM information_schema.routines WHERE routine_type = 'FUNCTION' AND routine_name = '" + name
                        + "'"));
    }
}
