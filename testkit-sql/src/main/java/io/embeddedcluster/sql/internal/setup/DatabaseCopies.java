package io.embeddedcluster.sql.internal.setup;

import java.sql.SQLException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Copies the databases of one PostgreSQL server, and puts the copies in their place. It ends no connection. Threading: one thread at a time. */
final class DatabaseCopies {
    // Reference databases#how-the-testkit-undoes-a-run: With PostgreSQL, the testkit saves the data in a database
    // `embeddedcluster_copy_…`, which your test must not drop.
    static final String PREFIX = "embeddedcluster_copy_";

    /** The connections with this name do not count as a use. Their owner must close them before a copy. */
    static final String OWN_APPLICATION = "embeddedcluster restore";

    private static final int MOST_LOOKS = 25;

    /** The server ends its own workers for vacuum if they are in the way. */
    private static final String USERS = """
            select pid::text from pg_stat_activity where datname = ? and backend_type <> 'autovacuum worker' and application_name <> '%s'
            union all select gid from pg_prepared_xacts where database = ?""".formatted(OWN_APPLICATION);

    /** A copy gets the objects of its template, but not its owner, rights, settings and comment. */
    private static final String ATTRIBUTES = """
            select format($$alter database %2$I owner to %3$I; comment on database %2$I is %4$L;
                update pg_database copy set datacl = source.datacl, datconnlimit = source.datconnlimit from pg_database source
                    where source.oid = %1$s and copy.datname = %2$L;
                insert into pg_db_role_setting select copy.oid, setrole, setconfig from pg_db_role_setting, pg_database copy
                    where setdatabase = %1$s and copy.datname = %2$L$$,
                oid, ?::text, pg_get_userbyid(datdba), shobj_description(oid, 'pg_database'))
            from pg_database where datname = ?""";

    /** The connections that have outlasted the last wait. */
    private final Set<String> lasting = new HashSet<>();

    /** {@return the name of a new copy; empty if the server refuses} */
    Optional<String> copy(AdminSession server, String name) throws SQLException {
        String copy = PREFIX + UUID.randomUUID().toString().replace("-", "");
        if (!server.attempt("create database " + copy + " template " + quoted(name))) {
            return Optional.empty();
        }
        server.execute(server.list(ATTRIBUTES, copy, name).get(0));
        return Optional.of(copy);
    }

    /** {@return whether the copy has replaced the database} */
    boolean putBack(AdminSession server, String copy, String name) throws SQLException {
        if (!server.attempt("drop database if exists " + quoted(name))) {
            return false;
        }
        server.execute("alter database " + copy + " rename to " + quoted(name));
        return true;
    }

    void drop(AdminSession server, String copy) throws SQLException {
        server.execute("drop database " + copy);
    }

    /** A closed connection needs some time to end. The server sleeps, because the clock of a worker would jump. */
    boolean isInUse(AdminSession server, String name) throws SQLException {
        List<String> users = server.list(USERS, name, name);
        for (int count = 0; count < MOST_LOOKS && !users.isEmpty() && Collections.disjoint(users, lasting); count++) {
            server.execute("select pg_sleep(0.01)");
            users = server.list(USERS, name, name);
        }
        lasting.addAll(users);
        return !users.isEmpty();
    }

    private static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
