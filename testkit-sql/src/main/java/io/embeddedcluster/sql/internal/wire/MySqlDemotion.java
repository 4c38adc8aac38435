package io.embeddedcluster.sql.internal.wire;

import io.embeddedcluster.sql.internal.text.DemotedText;
import io.embeddedcluster.sql.internal.text.SqlScanner;
import io.embeddedcluster.sql.internal.text.SqlStatement;
import io.embeddedcluster.sql.internal.text.SqlStatement.Trait;
import io.embeddedcluster.sql.internal.text.Verb;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Serves one request as a server with {@code read_only = 1} does. The request runs in a read-only transaction, because a setting would stay in a
 * connection that a proxy shares, also a setting for only the next transaction.
 */
final class MySqlDemotion {

    private static final int READ_ONLY_SERVER = 1290;
    private static final int READ_ONLY_TRANSACTION = 1792;
    private static final String BEGIN = "START TRANSACTION READ ONLY";

    /** observed: MySQL keeps a transaction read-only if a procedure begins it again, and MariaDB does not. */
    private static final String FOR_PROCEDURE = "SET STATEMENT tx_read_only = 1 FOR ";

    /** A row of {@code SHOW VARIABLES}. A binary row begins with two zeros. */
    private static final Pattern ROW_OF_VARIABLE =
            Pattern.compile("(?is)((?:\0\0)?(?<name>." + DemotedText.MYSQL_VARIABLE + ")?)\3OFF");

    private static final Pattern NAME_OF_VARIABLE = Pattern.compile("(?i)'" + DemotedText.MYSQL_VARIABLE + "'");

    private final Request request;
    private final String text;
    private final Session session;
    private final MySqlAnswers answers;
    private final MySqlHandshake handshake;
    private final Protocol.Server server;

    /** The client must not learn of a transaction that takes the place of its auto-commit. */
    private boolean ownsTransaction;

    /** @param text of a request that {@link #needsText}, and otherwise empty */
    MySqlDemotion(
            Request request,
            String text,
            Session session,
            MySqlAnswers answers,
            MySqlHandshake handshake,
            Protocol.Server server) {
        this.request = request;
        this.text = text;
        this.session = session;
        this.answers = answers;
        this.handshake = handshake;
        this.server = server;
    }

    static boolean needsText(SqlStatement statement) {
        return statement.has(Trait.ASKS_FOR_ROLE) || statement.verb() == Verb.CALL;
    }

    private boolean has(Predicate<SqlStatement> test) {
        return request.statements().stream().anyMatch(test);
    }

    void serve(Runnable then) {
        if (escapesTransaction()) {
            refuse(then);
        } else if (has(each -> each.verb() == Verb.BEGIN)) {
            send(() -> {
                if (session.isInTransaction && !answers.isReadOnly() && session.sqlState.isEmpty()) {
                    askAfterwards(handshake.query(BEGIN), then);
                } else {
                    then.run();
                }
            });
        } else if (session.isInTransaction || !has(each -> !each.has(Trait.IS_PASSIVE))) {
            send(then);
        } else {
            ownsTransaction = true;
            server.ask(handshake.query(BEGIN), true, () -> send(() -> endTransaction(then)));
        }
    }

    /** A change of the schema commits first. A client can also begin its transaction with XA START, or in the request that writes. */
    private boolean escapesTransaction() {
        boolean canWrite = (session.isInTransaction && !answers.isReadOnly()) || has(each -> each.verb() == Verb.BEGIN);
        return has(each -> each.has(Trait.CHANGES_TABLES))
                || (canWrite && has(each -> each.verb().writes()));
    }

    private void refuse(Runnable then) {
        session.beginAnswer();
        server.answer(refusal(MySqlPackets.sequence(request.bytes()) + 1));
        then.run();
    }

    private void endTransaction(Runnable then) {
        if (session.isInTransaction && (session.isAutoCommit || !session.sqlState.isEmpty())) {
            askAfterwards(handshake.query("COMMIT AND NO CHAIN NO RELEASE"), then);
        } else {
            then.run();
        }
    }

    private void askAfterwards(ByteBuffer hidden, Runnable then) {
        Runnable restoration = session.saveAnswer();
        server.ask(hidden, true, () -> {
            restoration.run();
            then.run();
        });
    }

    private void send(Runnable then) {
        String changed = DemotedText.of(text, new SqlScanner(true, answers.hasBackslashEscapes()));
        if (handshake.isMariaDb()
                && !text.isEmpty()
                && request.statements().get(0).verb() == Verb.CALL) {
            changed = FOR_PROCEDURE + changed;
        }
        if (changed.equals(text)) {
            server.ask(request.bytes(), false, then);
        } else if (request.bytes().get(MySqlPackets.HEAD_BYTES) == MySqlPackets.QUERY) {
            server.ask(handshake.query(changed), false, then);
        } else {
            server.ask(MySqlPackets.prepare(changed), true, () -> executeCopy(then));
        }
    }

    /** The prepared statement of the client must stay as it is. */
    private void executeCopy(Runnable then) {
        if (!session.sqlState.isEmpty()) {
            server.ask(request.bytes(), false, then);
            return;
        }
        int id = answers.preparedId();
        ByteBuffer execution = MySqlPackets.copy(request.bytes());
        MySqlPackets.payload(execution).putInt(1, id);
        server.ask(execution, false, () -> askAfterwards(MySqlPackets.close(id), then));
    }

    /** {@return what the client gets for the message that the answers have just read} */
    ByteBuffer forClient(ByteBuffer message) {
        if (answers.errorCode() == READ_ONLY_TRANSACTION) {
            ByteBuffer refusal = refusal(MySqlPackets.sequence(message));
            answers.read(MySqlPackets.payload(refusal));
            return refusal;
        }
        return withRole(ownsTransaction && session.isAutoCommit ? answers.withoutTransaction(message) : message);
    }

    private ByteBuffer withRole(ByteBuffer message) {
        if (text.isEmpty()) {
            return message;
        }
        Matcher row = ROW_OF_VARIABLE.matcher(StandardCharsets.ISO_8859_1.decode(MySqlPackets.payload(message)));
        return row.matches()
                        && (row.group("name") != null
                                || NAME_OF_VARIABLE.matcher(text).find())
                ? MySqlPackets.of(MySqlPackets.sequence(message), row.group(1) + "\2ON")
                : message;
    }

    private ByteBuffer refusal(int sequence) {
        return MySqlPackets.error(
                sequence,
                READ_ONLY_SERVER,
                "HY000",
                "The " + handshake.product()
                        + " server is running with the --read-only option so it cannot execute this statement");
    }
}
