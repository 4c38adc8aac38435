package io.embeddedcluster.sql.internal.link;

import io.embeddedcluster.internal.engine.live.NodeProgram;
import io.embeddedcluster.internal.history.PlainRecording;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.sql.internal.text.SqlStatement;
import io.embeddedcluster.sql.internal.wire.Dialect;
import io.embeddedcluster.sql.internal.wire.OwnPostgres;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/** Passes each connection on to the database. */
public final class SqlNode implements NodeProgram {

    final Host host;
    final Server server;
    final PlainRecording history;

    /** The connections to which the server can send bytes at any moment. Another thread looks at this set. */
    final Set<Object> expecting;

    /** Runs when a connection to the server has not opened. */
    final Runnable whenUnreachable;

    private final SortedSet<String> unreadFeatures = new TreeSet<>();
    private final Set<String> firstWriters = new LinkedHashSet<>();
    private final Set<String> facts = new LinkedHashSet<>();
    private Optional<String> useOfClock = Optional.empty();
    private boolean hasRefusedWrite;
    private int connectionCount;
    private Optional<OwnPostgres> ownPostgres = Optional.empty();

    /** Says for each failover whether it is over. */
    private final List<BooleanSupplier> failovers = new ArrayList<>();

    /**
     * The database behind a link.
     *
     * @param allowsTls whether clients may use TLS, which the link cannot read
     */
    public record Server(String address, int port, Dialect dialect, boolean allowsTls) {}

    /** Makes a node that does not listen yet. */
    public SqlNode(Host host, Server server, PlainRecording history, Set<Object> expecting, Runnable whenUnreachable) {
        this.expecting = expecting;
        this.whenUnreachable = whenUnreachable;
        this.host = host;
        this.server = server;
        this.history = history;
    }

    @Override
    public void start() {
        host.network().listen(client -> {
            connectionCount++;
            return new SqlConnection(this, client).open();
        });
    }

    // Reference databases#faults-by-name: `read-only` | `failOver()` | imitates a failover after which the open
    // connections lead to a read-only server. From their next transaction on, their writes get the error 25006
    // (PostgreSQL) or 1290 (MySQL). New connections can write. After `failOver()`, the old connections stay read-only.
    // If you [inject the fault by its name](../faults.md#faults-by-name) instead, you can close the returned `Fault`:
    // they can then write again from their next transaction on
    /**
     * Makes the present connections read-only, and returns how often this has happened.
     *
     * @param isOver must not block; when it is true, the connections can write again
     */
    public int failOver(BooleanSupplier isOver) {
        host.journal().record("connections-read-only", "reason=failover");
        hasRefusedWrite = false;
        failovers.add(isOver);
        return failoverCount();
    }

    /** Notes for new connections that the testkit has started the server. Returns this node. */
    public SqlNode before(OwnPostgres own) {
        ownPostgres = Optional.of(own);
        return this;
    }

    Optional<OwnPostgres> ownPostgres() {
        return ownPostgres;
    }

    void noteRefusedWrite() {
        hasRefusedWrite = true;
    }

    /** {@return whether an old connection has got an error since the last failover} */
    public boolean hasRefusedWrite() {
        return hasRefusedWrite;
    }

    void noteFact(String fact) {
        facts.add(fact);
    }

    /** {@return the {@link ConnectionFacts} of all connections} */
    public List<String> facts() {
        return List.copyOf(facts);
    }

    int failoverCount() {
        return failovers.size();
    }

    /** {@return whether a failover lasts that has come after so many failovers} */
    boolean hasFailoverAfter(int count) {
        return count < failovers.size()
                && !failovers.subList(count, failovers.size()).stream().allMatch(BooleanSupplier::getAsBoolean);
    }

    void noteUnread(String peer, String feature) {
        unreadFeatures.add(feature);
        host.journal().record("connection-unreadable", "peer=" + peer + " reason=" + feature);
    }

    /** {@return why connections have passed as bytes, as in {@code TLS}} */
    public List<String> unreadFeatures() {
        return List.copyOf(unreadFeatures);
    }

    void noteUseOfClock(SqlStatement statement) {
        useOfClock = Optional.of(statement.words());
    }

    /** {@return the name of a statement that has selected its rows by the clock of the server} */
    public Optional<String> useOfClock() {
        return useOfClock;
    }

    void noteWriter(String peer) {
        if (!hasSeveralWriters()) {
            firstWriters.add(peer);
        }
    }

    private boolean hasSeveralWriters() {
        return firstWriters.size() > 1;
    }

    /**
     * {@return whether two transactions that write could be open at the same time}
     *
     * @param hasSeveralThreads whether several threads have written. A pool gives them the same connection as long as they take turns
     */
    public boolean canHaveConflict(boolean hasSeveralThreads) {
        return hasSeveralWriters() || (hasSeveralThreads && connectionCount > 1);
    }

    @Override
    public void shutdown(Runnable done) {
        done.run();
    }
}
