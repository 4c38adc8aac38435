package io.embeddedcluster.sql.internal.link;

import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.Phrase;
import io.embeddedcluster.sql.internal.text.SqlStatement;
import io.embeddedcluster.sql.internal.text.SqlStatement.Trait;
import io.embeddedcluster.sql.internal.text.Verb;
import io.embeddedcluster.sql.internal.wire.Protocol;
import io.embeddedcluster.sql.internal.wire.Request;
import io.embeddedcluster.sql.internal.wire.Session;
import io.embeddedcluster.sql.internal.wire.SqlError;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One request on its way through the edge to the server, and its answer on the way back. It writes the history. */
public final class Exchange {

    /** The detail of a COMMIT that has stored nothing, although its answer has no error. */
    public static final String ROLLED_BACK = "result=rolled-back";

    private final SqlConnection connection;
    private final SqlNode node;
    private final Protocol protocol;
    private final Request request;
    private final boolean isTransactionLost;
    private long beginMicros;

    Exchange(SqlConnection connection, Request request) {
        this.connection = connection;
        this.request = request;
        node = connection.node;
        protocol = connection.protocol;
        isTransactionLost = connection.transaction.isLost();
    }

    void begin() {
        if (hasRules() && protocol.session().commitsAtOnce()) {
            connection.functions.learn(request, protocol, connection, this::name);
        } else {
            name();
        }
    }

    private boolean hasRules() {
        return node.host.edge().rules() != null;
    }

    private void name() {
        SqlMoment moment = connection.transaction.momentOf(request);
        if (moment == null) {
            serve(() -> connection.transaction.answered(request));
            return;
        }
        request.statements().stream()
                .filter(each -> each.has(Trait.COMPARES_CLOCK))
                .forEach(node::noteUseOfClock);
        if (moment.writes()) {
            node.noteWriter(connection.peer());
        }
        if (node.history.isOn()) {
            beginMicros = node.history.tick();
            node.history.begin(this, operation(moment, "", Outcome.INFO));
        }
        if (!hasRules()) {
            serve(() -> answered(moment, null));
            return;
        }
        Optional<ByteBuffer> question =
                moment.writes() || moment.statement().waitsForRows() ? protocol.question() : Optional.empty();
        askHidden(question.stream().toList(), () -> admit(moment));
    }

    private void admit(SqlMoment moment) {
        EdgeRequest atEdge = moment.atEdge(connection.peer(), request, protocol);
        connection.flush();
        connection
                .passage(
                        () -> serve(() -> answered(moment, atEdge)),
                        canHoldCommit(moment),
                        error -> fail(moment.statement(), error, () -> answered(moment, null)))
                .admit(atEdge);
    }

    private boolean canHoldCommit(SqlMoment moment) {
        return moment.statement().verb().writes()
                && !moment.committed().isEmpty()
                && protocol.bytesBeforeCommit(request.bytes()) > 0;
    }

    /** The link asks for hidden writes after each statement, until the transaction has its first write. */
    private void serve(Runnable then) {
        Optional<SqlStatement> conflict = connection.transaction.repeatedConflict(request);
        if (conflict.isPresent()) {
            fail(conflict.get(), SqlError.SERIALIZATION_FAILURE, then);
            return;
        }
        // Reference databases#hidden-writes: To recognize hidden writes, the proxy sends extra queries to the database
        // while a fault is active or a [history](../checks.md#histories) is recorded.
        boolean asksForWrites = (hasRules() || node.history.isOn()) && !connection.transaction.hasWrites();
        protocol.serve(request, new Protocol.Manner(connection.isDemoted(), asksForWrites), connection, then);
    }

    private void askHidden(List<ByteBuffer> requests, Runnable then) {
        if (requests.isEmpty()) {
            then.run();
        } else {
            connection.ask(requests.get(0), true, () -> askHidden(requests.subList(1, requests.size()), then));
        }
    }

    private void fail(SqlStatement statement, SqlError error, Runnable then) {
        if (error == SqlError.SERIALIZATION_FAILURE) {
            connection.transaction.noteConflict(statement);
        }
        Protocol.Detour detour = protocol.fail(request, statement, error);
        askHidden(detour.hidden(), () -> {
            if (detour.isLastForServer()) {
                connection.ask(detour.last(), false, then);
            } else if (error == SqlError.ENDED_SESSION) {
                connection.answer(detour.last());
                connection.flush();
                connection.close("a fault has ended the session");
            } else {
                connection.answer(detour.last());
                then.run();
            }
        });
    }

    /** @param atEdge null if no rule decides about the answer */
    private void answered(SqlMoment moment, @Nullable EdgeRequest atEdge) {
        Session session = protocol.session();
        boolean isCommit = moment.statement().verb() == Verb.COMMIT;
        boolean isRolledBack =
                isCommit && isTransactionLost && request.statements().size() == 1;
        boolean hasFailed = !session.sqlState().isEmpty();
        if (hasFailed && connection.isDemoted()) {
            node.noteRefusedWrite();
        }
        boolean hasActed = connection.transaction.hasActed(moment.statement());
        connection.transaction.answered(request);
        String rows = session.rowCount() == Session.SOME_ROWS ? "some" : Long.toString(session.rowCount());
        String detail = hasFailed
                ? "error=" + session.sqlState()
                : isRolledBack ? ROLLED_BACK : isCommit ? "result=committed" : "rows=" + rows;
        Runnable delivery = () -> {
            if (node.history.isOn()) {
                node.history.end(
                        this,
                        operation(
                                moment,
                                detail,
                                !connection.hasClient() ? Outcome.INFO : hasFailed ? Outcome.FAIL : Outcome.OK));
            }
            connection.flush();
        };
        if (atEdge == null) {
            delivery.run();
            return;
        }
        node.history.update(this, operation(moment, detail, Outcome.INFO));
        connection
                .passage(delivery, false, error -> {
                    throw new IllegalStateException(
                            "the server has served the request, so " + error + " would be false");
                })
                .release(
                        hasFailed || isRolledBack
                                ? moment.failed(atEdge, hasFailed ? Phrase.End.ERROR : Phrase.End.ROLLBACK)
                                : hasActed ? atEdge : atEdge.inVain());
    }

    // Reference databases#histories-and-bug-reports: The [history](../checks.md#histories) records each statement [that
    // a fault can hit](#moments), with its number of rows or its SQLSTATE. It records no values, passwords or texts of
    // errors.
    private List<Operation> operation(SqlMoment moment, String detail, Outcome outcome) {
        return List.of(new Operation(
                connection.peer(),
                node.host.name().value(),
                moment.statement().verb().name().toLowerCase(Locale.ROOT),
                moment.subject().name(),
                detail,
                outcome,
                beginMicros,
                outcome == Outcome.INFO ? beginMicros : node.history.tick()));
    }
}
