package io.embeddedcluster.sql;

import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.sql.internal.engine.DatabaseUrl;
import io.embeddedcluster.sql.internal.engine.SqlEngine;
import io.embeddedcluster.world.World;
import java.sql.DriverManager;

/** Makes links to PostgreSQL, MySQL and MariaDB. Threading: any thread but an event loop. */
public final class Sql {

    private Sql() {}

    /**
     * Puts a link in front of a running database. The link takes part in the schedules and explorations of the world, and ends with the world.
     *
     * @param name a word for the journal, such as {@code db}
     * @param jdbcUrl of the server, as in {@code jdbc:postgresql://127.0.0.1:5432/shop}
     * @param user only for {@link SqlLink#rows}, like the password; the application logs in by itself
     * @throws IllegalArgumentException if the name is taken or is no word, or if the URL is not of one server of these kinds
     */
    public static SqlLink link(World world, String name, String jdbcUrl, String user, String password) {
        JoinedWorld joined = JoinedWorld.of(world);
        DatabaseUrl url = new DatabaseUrl(jdbcUrl);
        EngineHandle handle = joined.addLink(name, seed -> new SqlEngine(name, url, seed).newHandle());
        return new SqlLink(
                handle,
                query -> new Rows(joined, url, () -> DriverManager.getConnection(url.direct(), user, password), query));
    }
}
