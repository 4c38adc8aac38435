package io.embeddedcluster.sql.internal.link;

import io.embeddedcluster.internal.edge.Phrase;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.sql.internal.text.SqlStatement;
import io.embeddedcluster.sql.internal.text.Verb;
import io.embeddedcluster.sql.internal.wire.Request;
import io.embeddedcluster.sql.internal.wire.Session;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The transaction of one connection: its writes, its locks and its conflicts. */
final class Transaction {

    private final String link;
    private final Session session;
    private final WritingFunctions functions;
    private final OpenWrites writes = new OpenWrites();

    /** The statement that has got a serialization failure, for each table. */
    private final Map<String, SqlStatement> conflicts = new LinkedHashMap<>();

    private boolean holdsLocks;

    /** MySQL ends the transaction at a deadlock, but its client may not know this. */
    private boolean isUndone;

    Transaction(String link, Session session, WritingFunctions functions) {
        this.link = link;
        this.session = session;
        this.functions = functions;
    }

    /** {@return whether the server has given up the writes, so that a COMMIT stores nothing} */
    boolean isLost() {
        return isUndone || session.isAborted();
    }

    boolean hasWrites() {
        return !writes.isEmpty();
    }

    void noteConflict(SqlStatement statement) {
        conflicts.putIfAbsent(statement.target(), statement);
    }

    /**
     * Returns the statement that meets an earlier conflict again. A rollback to a savepoint keeps the snapshot, so the rows of the other transaction stay
     * out of reach. The link does not know these rows, and takes their whole table.
     */
    Optional<SqlStatement> repeatedConflict(Request request) {
        return conflicts.isEmpty()
                ? Optional.empty()
                : request.statements().stream()
                        .takeWhile(each -> !each.endsTransaction())
                        .filter(this::meetsConflict)
                        .findFirst();
    }

    private boolean meetsConflict(SqlStatement statement) {
        SqlStatement earlier = conflicts.get(statement.target());
        return earlier != null && (statement.waitsForRows() || (statement.verb().writes() && !earlier.waitsForRows()));
    }

    /** {@return the moment of a request that the server has not seen yet; null if the request is no work} */
    @Nullable
    SqlMoment momentOf(Request request) {
        OpenWrites open = request.statements().stream().anyMatch(this::beginsAgain) ? new OpenWrites() : writes.copy();
        boolean commitsAtOnce = session.commitsAtOnce();
        // Reference databases#moments: several statements in one request | the name of the first COMMIT. Without a
        // COMMIT, the name of the first write, or else of the first read
        SqlStatement main = null;
        for (SqlStatement statement : request.statements()) {
            Verb verb = statement.verb();
            // Reference databases#moments: a login | `LOGIN to db`, if the proxy for the database is named `db`
            if (verb == Verb.LOGIN) {
                return new SqlMoment(
                        statement, RequestSubject.phrase("to " + link, Phrase.about(link)), List.of(), 1, false);
            }
            if (verb == Verb.COMMIT && !open.isEmpty()) {
                return new SqlMoment(statement, open.subjectOfCommit(), open.all(), open.count(), holdsLocks);
            }
            if (verb.writes() ? main == null || !main.verb().writes() : verb == Verb.SELECT && main == null) {
                main = statement;
            }
            commitsAtOnce &= verb != Verb.BEGIN;
            if (statement.endsTransaction()) {
                open.clear();
            }
            open.add(statement, true, runsOnlyCode(statement));
        }
        // Reference databases#moments: health checks, settings, `LISTEN`, `NOTIFY`, queries of the catalog, changes of
        // the schema, `EXECUTE`, two-phase and implicit commits | They have no name, so you cannot select them by name,
        // and explorations aim no fault at them
        return main == null
                ? null
                : new SqlMoment(
                        main,
                        SqlMoment.subjectOf(main),
                        commitsAtOnce
                                ? open.all().stream()
                                        .filter(each -> each.verb().writes() || functions.contain(each))
                                        .toList()
                                : List.of(),
                        1,
                        holdsLocks);
    }

    /** Such a statement counts as a write unless the server says otherwise. */
    private static boolean runsOnlyCode(SqlStatement statement) {
        return statement.isCall() || statement.verb() == Verb.DO;
    }

    /** The client may repeat its whole transaction without a ROLLBACK. */
    private boolean beginsAgain(SqlStatement statement) {
        return isUndone && (statement.verb() == Verb.BEGIN || statement.verb().writes());
    }

    /** {@return whether the last answer shows that a statement has done something} */
    boolean hasActed(SqlStatement statement) {
        return hasReported(statement) || (statement.mayHideWrites() && hasWritten(statement));
    }

    /** Some statements report no rows. */
    private boolean hasReported(SqlStatement statement) {
        return session.sqlState().isEmpty()
                && switch (statement.verb()) {
                    case CALL, DO, TRUNCATE, COMMIT, LOGIN -> true;
                    default -> session.rowCount() != 0;
                };
    }

    private boolean hasWritten(SqlStatement statement) {
        return session.sqlState().isEmpty()
                && session.hasWritten().orElse(runsOnlyCode(statement) && hasReported(statement));
    }

    /** Learns from the answer to a request. */
    void answered(Request request) {
        for (SqlStatement statement : request.statements()) {
            if (statement.endsTransaction() || beginsAgain(statement)) {
                clear();
            }
            writes.add(statement, hasReported(statement), hasWritten(statement));
            holdsLocks |= hasActed(statement) && (statement.verb().writes() || statement.waitsForRows());
        }
        if (!session.isInTransaction()) {
            isUndone |= session.isAborted();
            holdsLocks = false;
            conflicts.clear();
            if (!isUndone) {
                clear();
            }
        }
    }

    private void clear() {
        writes.clear();
        conflicts.clear();
        holdsLocks = false;
        isUndone = false;
    }
}
