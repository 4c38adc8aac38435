package io.embeddedcluster.sql;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.LinkFaults;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.fault.RequestChoice;
import io.embeddedcluster.internal.fault.RequestInjector;
import io.embeddedcluster.sql.internal.engine.SqlEngine;
import io.embeddedcluster.sql.internal.link.SqlMoment;
import io.embeddedcluster.sql.internal.text.Verb;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Injects faults into the link to a database. Threading: any thread but an event loop. */
public final class SqlFaults {

    private static final Set<String> VERBS =
            Stream.of(Verb.values()).map(Verb::name).collect(Collectors.toUnmodifiableSet());

    private final EngineHandle handle;
    private final SqlEngine engine;
    private final ClusterNode node;

    SqlFaults(EngineHandle handle, SqlEngine engine) {
        this.handle = handle;
        this.engine = engine;
        node = handle.nodes().get(0);
    }

    /** Selects the requests that make writes durable: a COMMIT after writes, and a write with auto-commit. */
    public SqlRequestFaults commit() {
        return requests("COMMIT", true, SqlMoment::commits);
    }

    /**
     * Selects the requests with a statement.
     *
     * @param words a verb such as {@code UPDATE}, or a verb with its table, as in {@code INSERT into orders}
     * @throws IllegalArgumentException if no statement can have this name
     */
    public SqlRequestFaults statement(String words) {
        return requests(words, false, SqlRequestFaults.having(SqlMoment.RUNS, words));
    }

    private SqlRequestFaults requests(String words, boolean areCommits, Predicate<EdgeRequest> isSelected) {
        RequestChoice choice = handle.on(node.name()).requests("SQL", VERBS).about("request", words, isSelected);
        return new SqlRequestFaults(
                new RequestInjector.Plain(choice), areCommits, engine.url().dialect());
    }

    /**
     * Makes the open connections read-only from their next transaction on, as after a failover. They stay so, and new connections can write.
     *
     * <p>HikariCP does not replace a read-only connection until its {@code maxLifetime} is over.
     *
     * <p>If a client asks an old connection for the role of the server, it gets these answers:
     *
     * <ul>
     *   <li>PostgreSQL answers as a standby: {@code pg_is_in_recovery()} is true, and {@code transaction_read_only} and
     *       {@code in_hot_standby} are {@code on}.
     *   <li>MySQL and MariaDB answer 1 or {@code ON} for {@code read_only}. The same holds for {@code super_read_only} and
     *       {@code innodb_read_only}, so that a check for Aurora works too.
     * </ul>
     *
     * <p>The imitation has these gaps:
     *
     * <ul>
     *   <li>If the client asks through a view or a function, the server still answers as a primary.
     *   <li>A procedure of PostgreSQL or MySQL can still write on an old connection, after the procedure has run its own
     *       {@code COMMIT}.
     *   <li>With MariaDB, a statement inside of an executable comment (<code>&#47;*! … *&#47;</code>) can still write.
     * </ul>
     */
    public void failOver() {
        engine.failOver(() -> false);
    }

    /** {@return the faults of the connections and their bytes, in both directions} */
    public LinkFaults connections() {
        return handle.faults().between(handle.faults().clients(), node);
    }

    /** Resets all open connections, and refuses new connections until the fault is closed. */
    public Fault outage() {
        return handle.faults().outage();
    }
}
