package io.embeddedcluster.sql;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.sql.internal.engine.SqlEngine;

/** A link in front of a database, which knows statements and transactions. Threading: any thread but an event loop. */
public final class SqlLink {

    private final ClusterNode node;
    private final SqlEngine engine;
    private final SqlFaults faults;
    private final JoinedWorld world;

    SqlLink(JoinedWorld world, EngineHandle handle) {
        this.world = world;
        node = handle.nodes().get(0);
        engine = (SqlEngine) ClusterParts.of(handle).engine();
        faults = new SqlFaults(handle, engine);
    }

    /** {@return the URL to which the application connects} */
    public String jdbcUrl() {
        return engine.url().at(address());
    }

    /** {@return the address for a client without JDBC, as {@code host:port}} */
    public String address() {
        return node.address();
    }

    /** {@return the faults of statements, commits and connections} */
    public SqlFaults faults() {
        return faults;
    }

    /**
     * Returns the rows of a query as effects. This needs the JDBC driver of the database. The result includes the rows of earlier tests.
     *
     * @param query with one column, which names the piece of work
     * @throws IllegalArgumentException if the text is not one SELECT from a table
     */
    public Rows rows(String query) {
        return new Rows(world, engine, query);
    }

    @Override
    public String toString() {
        return node.name() + " at " + address();
    }
}
