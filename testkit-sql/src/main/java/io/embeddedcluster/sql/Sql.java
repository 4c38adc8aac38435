package io.embeddedcluster.sql;

import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.sql.internal.engine.Database;
import io.embeddedcluster.sql.internal.engine.SqlEngine;
import io.embeddedcluster.sql.internal.setup.Databases;
import io.embeddedcluster.world.RunningCluster;
import io.embeddedcluster.world.World;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Makes links to PostgreSQL, MySQL, MariaDB, and H2 in memory. Threading: any thread but an event loop. */
public final class Sql {
    private Sql() {}

    /**
     * Puts a link in front of a running database. The link takes part in the schedules and explorations of the world, and ends with the world.
     *
     * <p>If a test has an annotation of the testkit but does not use Spring, its world gets no link by itself, not even for a
     * container. Call this method before the application starts.
     *
     * @param name a word for the journal, such as {@code db}
     * @param jdbcUrl of the server, as in {@code jdbc:postgresql://127.0.0.1:5432/shop} or {@code jdbc:h2:mem:shop}
     * @param user only for the testkit's own queries, like the password; the application logs in by itself
     * @throws IllegalArgumentException if the name is taken or is no word, or if the URL is not of one server of these kinds
     */
    public static SqlLink link(World world, String name, String jdbcUrl, String user, String password) {
        return add(world, name, () -> Databases.at(jdbcUrl, user, password));
    }

    /**
     * Creates a database on a real PostgreSQL, and puts a link in front of it. Both end with the world. The URL of the link has the login.
     *
     * @param scripts SQL that fills the new database
     * @throws IllegalArgumentException if the name is taken or is no word, or if a script fails
     * @throws java.io.UncheckedIOException if neither the class path nor the PATH has PostgreSQL
     */
    public static SqlLink postgres(World world, String name, String... scripts) {
        return add(world, name, () -> Databases.newPostgres(List.of(scripts)));
    }

    private static SqlLink add(World world, String name, Supplier<Database> database) {
        JoinedWorld joined = JoinedWorld.of(world);
        return new SqlLink(
                joined, joined.addLink(name, seed -> new SqlEngine(name, database.get(), false, seed).newHandle()));
    }

    /**
     * Returns the only link to a database that a world has, such as the link of a container or of Spring's {@code DataSource}.
     *
     * @throws IllegalArgumentException if the world has no such link, or several
     */
    public static SqlLink linkOf(World world) {
        return find(world, any -> true, "one link, or a name as the second argument");
    }

    /**
     * Returns one of several links to databases.
     *
     * @throws IllegalArgumentException if the world has no such link
     */
    public static SqlLink linkOf(World world, String name) {
        return find(world, name::equals, name);
    }

    private static SqlLink find(World world, Predicate<String> isWanted, String expected) {
        JoinedWorld joined = JoinedWorld.of(world);
        Map<String, RunningCluster> all = new TreeMap<>();
        joined.members().stream()
                .filter(member -> member.engine() instanceof SqlEngine)
                .map(ClusterParts::cluster)
                .forEach(link -> all.put(link.nodes().get(0).name(), link));
        List<RunningCluster> wanted =
                all.keySet().stream().filter(isWanted).map(all::get).toList();
        if (wanted.size() != 1) {
            throw new IllegalArgumentException(
                    "the links to databases: " + all.keySet() + " (expected: " + expected + ")");
        }
        return new SqlLink(joined, (EngineHandle) wanted.get(0));
    }
}
