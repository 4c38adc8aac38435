package io.embeddedcluster.sql.internal.wire;

import static io.embeddedcluster.sql.internal.wire.PostgresMessages.HEAD_BYTES;
import static io.embeddedcluster.sql.internal.wire.PostgresMessages.text;

import io.embeddedcluster.internal.passage.WaitingBytes;
import io.embeddedcluster.sql.internal.text.SqlStatement;
import io.embeddedcluster.sql.internal.text.SqlStatement.Trait;
import io.embeddedcluster.sql.internal.text.Verb;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Version 3 of PostgreSQL's protocol. To cause an error, the link lets the server run a cursor that does not exist, and replaces the words of this error.
 * So the server itself gives up the transaction.
 *
 * @spec https://www.postgresql.org/docs/current/protocol.html Frontend/Backend Protocol
 */
public final class PostgresProtocol implements Protocol {

    private static final int CANCEL_REQUEST = 80_877_102;
    private static final int TLS_REQUEST = 80_877_103;
    private static final int GSS_REQUEST = 80_877_104;
    private static final int TLS_HANDSHAKE = 0x16;
    private static final String NO_CURSOR = "embedded_cluster_fault";
    private static final String INVALID_CURSOR = "34000";
    private static final String LIMIT_EXCEEDED = "54000";
    private static final String SERIALIZABLE = "serializable";
    private static final String STANDBY = "in_hot_standby";

    /** Each object of a user has at least this id. */
    private static final int FIRST_OID_OF_USER = 16_384;

    private static final Pattern VERSION_FROM_10 = Pattern.compile("\\d\\d.*");
    private static final Pattern REPLICATION = Pattern.compile("\0replication\0(database|true|on|yes|1)\0");

    /** An older server has these errors for syntax, functions, objects, columns, features, options and extensions that it lacks. */
    private static final Set<String> OF_VERSION = Set.of("42601", "42883", "42704", "42703", "0A000", "22023", "58P01");

    private final Session session = new Session();
    private final PostgresRequests requests = new PostgresRequests(session);
    private final PostgresAnswers answers = new PostgresAnswers(session);
    private final boolean allowsTls;
    private final @Nullable GuardedRequests guarded;
    private final String versionHint;
    private final Consumer<ByteBuffer> toClient;
    private @Nullable ByteBuffer injectedError;

    /** Empty if the link must ask the server. */
    private String isolation = "";

    private @Nullable PostgresAdditions additions;
    private boolean isAsking;
    private boolean tellsOfWrites;
    private boolean isCockroach;
    private boolean hasReportedPrimary;
    private boolean isDemoted;
    private boolean endsWithTransaction;

    /**
     * Makes the protocol of one connection.
     *
     * @param allowsTls otherwise the link declines the client's wish for TLS
     * @param own null unless the testkit has started the server
     */
    public PostgresProtocol(boolean allowsTls, @Nullable OwnPostgres own, Consumer<ByteBuffer> toClient) {
        this.allowsTls = allowsTls;
        guarded = own == null ? null : new GuardedRequests(requests);
        versionHint = own == null ? "" : own.versionHint();
        this.toClient = toClient;
    }

    @Override
    public Session session() {
        return session;
    }

    @Override
    public @Nullable Request nextRequest(WaitingBytes ofClient) {
        injectedError = null;
        Request request = session.isLoggedIn ? later(ofClient) : first(ofClient);
        if (request != null) {
            // A level can hold for one transaction, and a rollback undoes each SET.
            isolation = endsWithTransaction ? "" : isolation;
            endsWithTransaction = maySetIsolation(request) || (endsWithTransaction && session.isInTransaction);
        }
        return request;
    }

    private @Nullable Request later(WaitingBytes ofClient) {
        return guarded == null
                ? requests.next(ofClient, answers.isCommitDue())
                : guarded.next(ofClient, answers.isCommitDue());
    }

    private static boolean maySetIsolation(Request request) {
        return request.statements().stream().anyMatch(each -> each.has(Trait.MAY_SET_ISOLATION));
    }

    private @Nullable Request first(WaitingBytes ofClient) {
        for (ByteBuffer waiting = ofClient.waiting();
                waiting.remaining() >= 2 * Integer.BYTES;
                waiting = ofClient.waiting()) {
            int code = waiting.getInt(Integer.BYTES);
            if (waiting.get(0) == TLS_HANDSHAKE || (allowsTls && code == TLS_REQUEST)) {
                throw new UnreadableException("TLS");
            }
            int sizeBytes = Protocol.checkedSize(Integer.toUnsignedLong(waiting.getInt(0)), 2 * Integer.BYTES);
            if (sizeBytes > waiting.remaining()) {
                return null;
            }
            if (REPLICATION
                    .matcher(StandardCharsets.ISO_8859_1.decode(waiting.limit(sizeBytes)))
                    .find()) {
                throw new UnreadableException("replication");
            }
            ByteBuffer message = ofClient.take(sizeBytes);
            if (code != TLS_REQUEST && code != GSS_REQUEST) {
                return Request.of(message, code == CANCEL_REQUEST ? Verb.OTHER : Verb.LOGIN);
            }
            toClient.accept(StandardCharsets.ISO_8859_1.encode("N"));
        }
        return null;
    }

    @Override
    public boolean wantsParts() {
        return answers.wantsPart();
    }

    @Override
    public @Nullable ByteBuffer nextPart(WaitingBytes ofClient) {
        boolean isPassword = !session.isLoggedIn
                && ofClient.sizeBytes() > 0
                && ofClient.waiting().get(0) == 'p';
        ByteBuffer part = isPassword || answers.wantsPart() ? PostgresMessages.take(ofClient) : null;
        if (part != null) {
            answers.notePart((char) part.get(0));
        }
        return part;
    }

    @Override
    public void serve(Request request, Manner manner, Server server, Runnable then) {
        if (hasReportedPrimary && isDemoted != manner.isDemoted()) {
            toClient.accept(PostgresMessages.of('S', STANDBY + (manner.isDemoted() ? "\0on\0" : "\0off\0")));
        }
        isDemoted = manner.isDemoted();
        boolean asksForWrites = manner.asksForWrites()
                && tellsOfWrites
                && !isCockroach
                && PostgresAdditions.canAskForWrites(request, session);
        additions =
                isDemoted || asksForWrites ? new PostgresAdditions(request, requests, isDemoted, asksForWrites) : null;
        server.ask(additions == null ? request.bytes() : additions.bytes(), false, then);
    }

    /** Outside of a transaction block, the Sync at the end of a request commits. */
    @Override
    public int bytesBeforeCommit(ByteBuffer request) {
        ByteBuffer sync = PostgresMessages.of('S', "");
        int count = request.remaining() - sync.remaining();
        return count > 0
                        && request.slice(request.position() + count, sync.remaining())
                                .equals(sync)
                ? count
                : 0;
    }

    @Override
    public void expectAnswer(ByteBuffer request) {
        session.beginAnswer();
        if (!session.isLoggedIn) {
            answers.expectLogin();
        } else if (additions == null) {
            answers.expect(request, new BitSet(0), new BitSet(0));
        } else {
            answers.expect(request, additions.ownMessages, additions.ownResults);
        }
        additions = null;
    }

    @Override
    public @Nullable ByteBuffer nextMessage(WaitingBytes ofServer) {
        ByteBuffer message = PostgresMessages.take(ofServer);
        if (message == null) {
            return null;
        }
        if (answers.readOwn(message)) {
            return ByteBuffer.allocate(0);
        }
        answers.read(message);
        if (message.get(0) == 'E' && injectedError != null && session.sqlState.equals(INVALID_CURSOR)) {
            message = injectedError;
            answers.read(message);
        } else if (message.get(0) == 'E' && !versionHint.isEmpty() && OF_VERSION.contains(session.sqlState)) {
            message = PostgresMessages.withHint(message, versionHint);
        } else if (message.get(0) == 'D' && isAsking) {
            isolation = StandardCharsets.ISO_8859_1
                    .decode(message.duplicate().position(HEAD_BYTES + Short.BYTES + Integer.BYTES))
                    .toString();
        } else if (message.get(0) == 'S') {
            readParameter(message.duplicate().position(HEAD_BYTES));
        }
        isAsking &= !answers.isComplete();
        return message;
    }

    private void readParameter(ByteBuffer body) {
        String name = text(body);
        String value = text(body);
        switch (name) {
            case "standard_conforming_strings" -> requests.useBackslashEscapes(value.equals("off"));
            case "server_version" ->
                tellsOfWrites = VERSION_FROM_10.matcher(value).matches();
            case "crdb_version" -> isCockroach = true;
            case STANDBY -> hasReportedPrimary = value.equals("off");
            default -> {}
        }
    }

    @Override
    public boolean isAnswered() {
        return answers.isComplete();
    }

    /** Notifications, changed settings, and the last words of the server. */
    @Override
    public boolean isUnasked(ByteBuffer message) {
        return "ASE".indexOf(message.get(0)) >= 0;
    }

    @Override
    public boolean isNotification(ByteBuffer message) {
        return message.get(0) == 'A';
    }

    @Override
    public Optional<ByteBuffer> question() {
        isAsking = isolation.isEmpty() && answers.isSynced() && !session.isAborted;
        return isAsking ? Optional.of(PostgresMessages.query("SHOW transaction_isolation")) : Optional.empty();
    }

    @Override
    public boolean canFail(Request request, SqlStatement statement, SqlError error) {
        return switch (error) {
            case ENDED_SESSION -> true;
            case DEADLOCK -> !session.isAborted && (statement.verb().writes() || statement.waitsForRows());
            case SERIALIZATION_FAILURE ->
                !session.isAborted && !maySetIsolation(request) && canConflict(request, statement);
        };
    }

    private boolean canConflict(Request request, SqlStatement statement) {
        if (statement.verb() == Verb.COMMIT) {
            return isolation.equals(SERIALIZABLE) && request.statements().size() == 1 && answers.isSynced();
        }
        return isolation.equals(SERIALIZABLE)
                ? statement.verb().writes() || statement.waitsForRows()
                : isolation.equals("repeatable read") && statement.waitsForRows();
    }

    @Override
    public Detour fail(Request request, SqlStatement statement, SqlError error) {
        ByteBuffer message = switch (error) {
            case ENDED_SESSION ->
                PostgresMessages.error("FATAL", "57P01", "terminating connection due to administrator command");
            case DEADLOCK -> PostgresMessages.error("ERROR", "40P01", "deadlock detected");
            case SERIALIZATION_FAILURE ->
                PostgresMessages.error(
                        "ERROR",
                        "40001",
                        "could not serialize access due to "
                                + (statement.waitsForRows()
                                        ? "concurrent update"
                                        : "read/write dependencies among transactions"));
        };
        if (error == SqlError.ENDED_SESSION) {
            return new Detour(List.of(), message, false);
        }
        injectedError = message;
        // A COMMIT that fails also ends its transaction.
        return new Detour(
                statement.verb() == Verb.COMMIT ? List.of(PostgresMessages.query("ROLLBACK")) : List.of(),
                failingAt(request.bytes(), statement.beginIndex()),
                true);
    }

    @Override
    public ByteBuffer fatalError(String error) {
        return PostgresMessages.error("FATAL", LIMIT_EXCEEDED, error);
    }

    private static ByteBuffer failingAt(ByteBuffer request, int statementIndex) {
        int index = 0;
        while (index + PostgresMessages.sizeAt(request, index) <= statementIndex) {
            index += PostgresMessages.sizeAt(request, index);
        }
        ByteBuffer before = request.slice(0, index);
        if (request.get(index) != 'Q') {
            return PostgresMessages.join(
                    before,
                    PostgresMessages.execute(NO_CURSOR),
                    request.duplicate().position(index));
        }
        String earlier = StandardCharsets.ISO_8859_1
                .decode(request.slice(0, statementIndex).position(index + HEAD_BYTES))
                .toString();
        return PostgresMessages.join(before, PostgresMessages.of('Q', earlier + "CLOSE " + NO_CURSOR + "\0"));
    }

    /** Only a volatile function may write. */
    @Override
    public Optional<ByteBuffer> questionOfFunction(String name) {
        return answers.isSynced()
                ? Optional.of(PostgresMessages.query("SELECT 1 FROM pg_catalog.pg_proc WHERE oid >= "
                        + FIRST_OID_OF_USER + " AND provolatile = 'v' AND lower(proname) = '" + name + "'"))
                : Optional.empty();
    }
}
