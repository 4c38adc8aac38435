package io.embeddedcluster.sql;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.RequestFaults;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.fault.ForwardingRequestFaults;
import io.embeddedcluster.internal.fault.RequestInjector;
import io.embeddedcluster.sql.internal.link.SqlMoment;
import io.embeddedcluster.sql.internal.wire.CallProtocol;
import io.embeddedcluster.sql.internal.wire.Dialect;
import io.embeddedcluster.sql.internal.wire.SqlError;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Injects faults into statements or commits.
 *
 * <p>You can inject any fault of a request, except {@link #deliverTwice()} and the faults that crash the server.
 *
 * <p>The link does not only fake an error such as {@link #deadlock()}. It sends its own statements over the client's
 * connection, so that the transaction really is in the state that the error describes. These statements have no effect after
 * the transaction, even behind PgBouncer or if the JVM dies.
 *
 * <p>Immutable. Threading: any thread but an event loop.
 */
public final class SqlRequestFaults extends ForwardingRequestFaults<SqlRequestFaults>
        implements RequestFaults<SqlRequestFaults> {

    private static final Pattern NAME = Pattern.compile(
            "(?i)(INSERT|MERGE|COPY)( into [^.,]+)?|(SELECT|DELETE)( from [^.,]+)?|(UPDATE|TRUNCATE)( [^.,]+)?|(SELECT|CALL|DO)( [^.,]+\\(\\))?|DO block");

    private final RequestInjector.Plain requests;
    private final boolean areCommits;
    private final Dialect dialect;

    SqlRequestFaults(RequestInjector.Plain requests, boolean areCommits, Dialect dialect) {
        super(requests);
        this.requests = requests;
        this.areCommits = areCommits;
        this.dialect = dialect;
    }

    static Predicate<EdgeRequest> having(String kind, String words) {
        require(
                NAME.matcher(words).matches(),
                "statement: \"" + words
                        + "\" (expected: a verb, or a name with one table and no schema, such as INSERT into orders, UPDATE stock or CALL ship())");
        String beginning = words + " ";
        return request -> request.named(kind).stream()
                .anyMatch(name -> (name + " ").regionMatches(true, 0, beginning, 0, beginning.length()));
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    /**
     * Selects the commits of the transactions with this write. Only the last call counts.
     *
     * @param write as for {@link SqlFaults#statement}
     * @throws IllegalArgumentException if the selected requests are no commits
     */
    public SqlRequestFaults after(String write) {
        require(areCommits, "after(…) at a statement (expected: commit().after(…))");
        return with(about("after", write, having(SqlMoment.COMMITS, write)));
    }

    /**
     * Gives up the transaction as the victim of a deadlock. Only a statement that takes a lock counts.
     *
     * <p>After the error, PostgreSQL refuses each further statement until the rollback. With MySQL, the next statement begins a new
     * transaction.
     *
     * @throws IllegalArgumentException for commits, and for H2
     */
    public Fault deadlock() {
        require(!areCommits, "a deadlock at a COMMIT (expected: a statement that takes a lock)");
        return fail(SqlError.DEADLOCK);
    }

    /**
     * Gives up the transaction with SQLSTATE 40001. Only a request whose isolation level has this error counts.
     *
     * <p>With {@code REPEATABLE READ}, the fault can hit only a statement that locks rows. With {@code SERIALIZABLE}, it can also
     * hit each write and each COMMIT. A rollback to a savepoint does not help: such statements on the same table then fail again.
     *
     * @throws IllegalArgumentException for MySQL, MariaDB and H2
     */
    public Fault serializationFailure() {
        require(dialect != Dialect.MYSQL, "a serialization failure with MySQL or MariaDB (expected: deadlock())");
        return fail(SqlError.SERIALIZATION_FAILURE);
    }

    /** Ends the session instead of serving the request, as an operator or a shutdown does. */
    public Fault endSession() {
        return fail(SqlError.ENDED_SESSION);
    }

    private Fault fail(SqlError error) {
        if (dialect == Dialect.H2) {
            throw CallProtocol.refusal();
        }
        return about("if", "possible", SqlMoment.canFailWith(error)).answerWithError(error.name());
    }

    /** Throws an {@link UnsupportedOperationException}, because nothing in production repeats a statement within its session. */
    @Override
    public Fault deliverTwice() {
        throw new UnsupportedOperationException(
                "a link cannot deliver a statement twice (expected: loseAnswer(), after which the application may repeat it)");
    }

    @Override
    public SqlRequestFaults times(int count) {
        return with(requests.times(count));
    }

    @Override
    public SqlRequestFaults onCall(int number) {
        return with(requests.onCall(number));
    }

    @Override
    public SqlRequestFaults withProbability(double probability) {
        return with(requests.withProbability(probability));
    }

    private RequestInjector.Plain about(String kind, String name, Predicate<EdgeRequest> isSelected) {
        return new RequestInjector.Plain(requests.choice().about(kind, name, isSelected));
    }

    private SqlRequestFaults with(RequestInjector.Plain other) {
        return new SqlRequestFaults(other, areCommits, dialect);
    }
}
