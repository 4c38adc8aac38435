package io.embeddedcluster.sql.internal.wire;

import static io.embeddedcluster.sql.internal.wire.PostgresMessages.HEAD_BYTES;
import static io.embeddedcluster.sql.internal.wire.PostgresMessages.field;
import static io.embeddedcluster.sql.internal.wire.PostgresMessages.text;

import io.embeddedcluster.internal.passage.WaitingBytes;
import io.embeddedcluster.sql.internal.text.SqlScanner;
import io.embeddedcluster.sql.internal.text.SqlStatement;
import io.embeddedcluster.sql.internal.text.SqlStatement.Trait;
import io.embeddedcluster.sql.internal.text.Verb;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads the requests of a client of PostgreSQL after its login. A client sends the text of a prepared statement only once, so this class remembers it. */
final class PostgresRequests {

    /** A longer batch reaches the server in several requests. */
    private static final int BATCH_BYTES = 1 << 20;

    /** A client expects no answer directly after these messages. */
    private static final String UNFLUSHED = "PBDEC";

    private static final SqlStatement UNKNOWN = SqlStatement.of(Verb.OTHER);

    private static final Prepared UNPREPARED = new Prepared(UNKNOWN, "");

    /** @param definition the text and the types of the parameters, if the statement may ask for the role of the server; otherwise empty */
    record Prepared(SqlStatement statement, String definition) {}

    private final Session session;
    private final Map<String, Prepared> prepared = new LinkedHashMap<>();

    /** The statements of the last request, by the indexes of their Bind messages. */
    private final Map<Integer, Prepared> bound = new LinkedHashMap<>();

    private final Map<String, SqlStatement> portals = new LinkedHashMap<>();
    private final List<SqlStatement> statements = new ArrayList<>();
    private SqlScanner scanner = new SqlScanner(false, false);
    private int readBytes;

    PostgresRequests(Session session) {
        this.session = session;
    }

    void useBackslashEscapes(boolean hasEscapes) {
        scanner = new SqlScanner(false, hasEscapes);
    }

    SqlScanner scanner() {
        return scanner;
    }

    Prepared boundAt(int index) {
        return bound.getOrDefault(index, UNPREPARED);
    }

    /** @param isCommitDue whether statements outside of a transaction block wait for the Sync that commits them */
    @Nullable
    Request next(WaitingBytes ofClient, boolean isCommitDue) {
        if (readBytes == 0) {
            bound.clear();
        }
        ByteBuffer waiting = ofClient.waiting();
        for (int size = PostgresMessages.sizeAt(waiting, readBytes);
                size > 0;
                size = PostgresMessages.sizeAt(waiting, readBytes)) {
            char type = (char) waiting.get(readBytes);
            read(type, waiting.slice(0, readBytes + size).position(readBytes + HEAD_BYTES));
            if (type == 'S' && isCommitDue && statements.stream().noneMatch(each -> each.verb() == Verb.BEGIN)) {
                statements.add(SqlStatement.of(Verb.COMMIT).at(readBytes));
            }
            readBytes += size;
            if (UNFLUSHED.indexOf(type) < 0 || readBytes >= BATCH_BYTES) {
                return finish(ofClient.take(readBytes), type);
            }
        }
        return null;
    }

    private Request finish(ByteBuffer bytes, char lastType) {
        Request request = new Request(
                UNFLUSHED.indexOf(lastType) < 0 ? bytes : PostgresMessages.join(bytes, PostgresMessages.of('H', "")),
                List.copyOf(statements));
        session.isAutoCommit = lastType == 'S' || lastType == 'Q';
        statements.clear();
        readBytes = 0;
        return request;
    }

    /** Only the first Execute of a portal runs its statement. The others fetch further rows. */
    private void read(char type, ByteBuffer body) {
        switch (type) {
            case 'Q' -> statements.addAll(scanner.scan(field(body)));
            case 'P' -> Protocol.remember(prepared, text(body), parse(body));
            case 'B' -> {
                String portal = text(body);
                bound.put(readBytes, prepared.getOrDefault(text(body), UNPREPARED));
                Protocol.remember(portals, portal, boundAt(readBytes).statement());
            }
            case 'E' ->
                statements.add(Objects.requireNonNullElse(portals.remove(text(body)), UNKNOWN)
                        .at(readBytes));
            case 'C' -> (body.get() == 'S' ? prepared : portals).remove(text(body));
            default -> {}
        }
    }

    private Prepared parse(ByteBuffer body) {
        SqlStatement statement =
                scanner.scan(field(body.duplicate())).stream().findFirst().orElse(UNKNOWN);
        return new Prepared(
                statement,
                statement.has(Trait.ASKS_FOR_ROLE)
                        ? StandardCharsets.ISO_8859_1.decode(body).toString()
                        : "");
    }
}
