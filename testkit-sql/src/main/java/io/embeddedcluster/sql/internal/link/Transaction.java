package io.embeddedcluster.sql.internal.link;

import io.embeddedcluster.sql.internal.text.SqlStatement;
import io.embeddedcluster.sql.internal.text.Verb;
import io.embeddedcluster.sql.internal.wire.Request;
import io.embeddedcluster.sql.internal.wire.Session;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The writes of one connection that wait for their COMMIT. */
final class Transaction {

    private static final int MOST_WRITES = 100;

    private final String link;
    private final Session session;
    private final Map<String, SqlStatement> writes = new LinkedHashMap<>();
    private boolean holdsLocks;

    /** MySQL ends the transaction at a deadlock, but its client may not know this. */
    private boolean isUndone;

    Transaction(String link, Session session) {
        this.link = link;
        this.session = session;
    }

    /** {@return whether the server has given up the writes, so that a COMMIT stores nothing} */
    boolean isLost() {
        return isUndone || session.isAborted();
    }

    /** {@return the moment of a request that the server has not seen yet; null if the request is no work} */
    @Nullable
    SqlMoment momentOf(Request request) {
        Map<String, SqlStatement> open =
                new LinkedHashMap<>(request.statements().stream().anyMatch(this::beginsAgain) ? Map.of() : writes);
        boolean commitsAtOnce = session.commitsAtOnce();
        SqlStatement main = null;
        for (SqlStatement statement : request.statements()) {
            Verb verb = statement.verb();
            if (verb == Verb.LOGIN) {
                return new SqlMoment(statement, "to " + link, List.of(), false);
            }
            if (verb == Verb.COMMIT && !open.isEmpty()) {
                return new SqlMoment(
                        statement, "after " + words(open.values()), List.copyOf(open.values()), holdsLocks);
            }
            if (verb.writes() ? main == null || !main.verb().writes() : verb == Verb.SELECT && main == null) {
                main = statement;
            }
            commitsAtOnce &= verb != Verb.BEGIN;
            add(open, statement);
        }
        return main == null
                ? null
                : new SqlMoment(
                        main,
                        main.object(),
                        commitsAtOnce
                                ? open.values().stream()
                                        .filter(each -> each.verb().writes())
                                        .toList()
                                : List.of(),
                        holdsLocks);
    }

    private static void add(Map<String, SqlStatement> open, SqlStatement statement) {
        if (ends(statement)) {
            open.clear();
        } else if ((statement.verb().writes() || statement.isCall()) && open.size() < MOST_WRITES) {
            open.putIfAbsent(statement.words(), statement);
        }
    }

    /** The client may repeat its whole transaction without a ROLLBACK. */
    private boolean beginsAgain(SqlStatement statement) {
        return isUndone && (statement.verb() == Verb.BEGIN || statement.verb().writes());
    }

    private static boolean ends(SqlStatement statement) {
        return statement.verb() == Verb.COMMIT || statement.verb() == Verb.ROLLBACK;
    }

    /** A function such as {@code nextval} runs only in some transactions, so it stands in the name only if nothing else does. */
    private static String words(Collection<SqlStatement> all) {
        boolean hasWrites = all.stream().anyMatch(each -> each.verb().writes());
        Map<Verb, String> byVerb = new LinkedHashMap<>();
        all.stream()
                .filter(each -> each.verb().writes() || !hasWrites)
                .forEach(each ->
                        byVerb.merge(each.verb(), each.words(), (earlier, own) -> earlier + ", " + each.target()));
        return String.join(" and ", byVerb.values());
    }

    /** {@return whether the last answer shows that a statement has done something} Some statements report no rows. */
    boolean hasActed(SqlStatement statement) {
        return session.sqlState().isEmpty()
                && switch (statement.verb()) {
                    case CALL, TRUNCATE, COMMIT, LOGIN -> true;
                    default -> session.rowCount() != 0;
                };
    }

    /** Learns from the answer to a request. */
    void answered(Request request) {
        for (SqlStatement statement : request.statements()) {
            if (ends(statement) || beginsAgain(statement)) {
                clear();
            }
            if (hasActed(statement)) {
                add(writes, statement);
                holdsLocks |= statement.verb().writes() || statement.waitsForRows();
            }
        }
        if (!session.isInTransaction()) {
            isUndone |= session.isAborted();
            holdsLocks = false;
            if (!isUndone) {
                clear();
            }
        }
    }

    private void clear() {
        writes.clear();
        holdsLocks = false;
        isUndone = false;
    }
}
