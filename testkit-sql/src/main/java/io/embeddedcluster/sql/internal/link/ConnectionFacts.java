package io.embeddedcluster.sql.internal.link;

import io.embeddedcluster.sql.internal.text.SqlStatement;
import io.embeddedcluster.sql.internal.text.Verb;
import io.embeddedcluster.sql.internal.wire.Request;
import io.embeddedcluster.sql.internal.wire.Session;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;

/** A lock, a LISTEN and a transaction end with their connection, so this class notes their use. Each fact is a part of the cause of a find. */
final class ConnectionFacts {

    private static final Pattern LOCK_OF_CONNECTION =
            Pattern.compile("(pg_(try_)?advisory_lock(_shared)?|get_lock)\\(\\)");

    private final SqlNode node;
    private final String link;
    private final Set<String> factsOfEnd = new LinkedHashSet<>();
    private boolean hasWorked;

    ConnectionFacts(SqlNode node) {
        this.node = node;
        link = node.host.name().value();
    }

    // Reference databases#histories-and-bug-reports: A bug report mentions three events that can explain the bug. A
    // connection with `LISTEN` notifications has ended, so later notifications can be missed. A connection that asked
    // for an advisory lock has ended, which releases the lock. Or a client has sent COMMIT on a new connection, before
    // any read or write.
    /** Learns from a request that the server has not seen yet. */
    void noteRequest(Request request, Session session) {
        for (SqlStatement statement : request.statements()) {
            Verb verb = statement.verb();
            // A driver sets auto-commit on each new connection, which counts as a COMMIT.
            if (verb == Verb.COMMIT && !hasWorked && !session.commitsAtOnce()) {
                node.noteFact("a client has sent COMMIT on a new connection to " + link
                        + ", before any read or write on this connection");
            }
            if (LOCK_OF_CONNECTION.matcher(statement.target()).matches()) {
                factsOfEnd.add("a connection that had called " + statement.target() + " has ended, and " + link
                        + " releases such a lock with its connection");
            }
            hasWorked |= verb.writes() || verb == Verb.SELECT;
        }
    }

    void noteNotification() {
        factsOfEnd.add("a connection that got notifications of " + link
                + " has ended, and PostgreSQL keeps no notification for a client until its next LISTEN");
    }

    void noteEnd() {
        factsOfEnd.forEach(node::noteFact);
    }
}
