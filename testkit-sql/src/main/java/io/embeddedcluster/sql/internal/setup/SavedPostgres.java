package io.embeddedcluster.sql.internal.setup;

import io.embeddedcluster.sql.internal.engine.Login;
import io.embeddedcluster.sql.internal.engine.OwnConnection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Saves a PostgreSQL server. A copy from a template brings all objects of a database back, but needs a database without connections. A static pool
 * must keep its connections, so such a database gets its {@link PostgresContent} back in place.
 *
 * <p>Threading: one thread at a time.
 */
final class SavedPostgres implements SavedServer {
    /** The testkit works in this database, and so restores it in place. A connection to {@code template1} would block each CREATE DATABASE. */
    private static final String HOME = "postgres";

    /** The role switches triggers and foreign keys off. */
    private static final String SESSION = """
            set session_replication_role = replica; set lock_timeout = '30s'; set statement_timeout = 0; set search_path = '';
            set default_transaction_read_only = off; set application_name = '%s';
            select set_config(name, 'off', false) from pg_settings where name = 'jit'""".formatted(DatabaseCopies.OWN_APPLICATION);

    private static final String DATABASES = """
            select datname from pg_database where (oid >= 16384 and datallowconn or datname = current_database()) and datname !~ '^%s'""".formatted(DatabaseCopies.PREFIX);

    /** A run can leave a transaction with its locks behind. */
    private static final String END_TRANSACTIONS = """
            select pg_terminate_backend(pid) from pg_stat_activity
            where xact_start is not null and backend_type = 'client backend' and pid <> pg_backend_pid()""";

    private static final String DROP_SLOT = """
            format($$do $do$ begin
                for count in 1..3000 loop
                    perform pg_terminate_backend(active_pid) from pg_replication_slots where slot_name = %1$L and active;
                    exit when not found;
                    perform pg_sleep(0.01);
                end loop;
                perform pg_drop_replication_slot(%1$L);
            end $do$ $$, slot_name)""";

    /** Lists for each object that can hinder a restore a database, and the statement that removes the object there. */
    private static final String OBSTACLES = """
            select database::text, format('rollback prepared %%L', gid), 1 from pg_prepared_xacts
            union all select current_database(), %s, 2 from pg_replication_slots where not temporary
            union all select current_database(), format('select pg_terminate_backend(pid) from pg_stat_activity where datname = %%L', datname), 3
                from pg_database where oid >= 16384 and datname !~ '^%2$s'
            union all select current_database(), format('drop database %%I', datname), 4 from pg_database where oid >= 16384 and datname !~ '^%2$s'
            order by 3""".formatted(DROP_SLOT, DatabaseCopies.PREFIX);

    // Reference databases#how-the-testkit-undoes-a-run: The testkit cannot rewind a logical replication slot that
    // existed before the run. If no client was reading the slot before the run, the testkit empties it for the next
    // run. In either case, the summary of the exploration names the slot.
    /** A slot cannot go back, and would show the next run all changes of the last run. So an unused slot is dropped, and created again. */
    private static final String SLOTS = """
            select database, %s, format('select pg_create_logical_replication_slot(%%L, %%L)', slot_name, plugin), slot_name, active::text
            from pg_replication_slots where slot_type = 'logical' and not temporary""".formatted(DROP_SLOT);

    private static final String ROLES = "select rolname from pg_roles where oid >= 16384";

    /** Lists databases, each with a statement. Together, they remove a role. */
    private static final String REMOVAL_OF_ROLE = """
            select distinct coalesce(datname, current_database()), format('reassign owned by %1$I to current_user; drop owned by %1$I', rolname), 1
                from pg_roles join pg_shdepend on refobjid = pg_roles.oid left join pg_database on pg_database.oid = dbid where rolname = ?
            union all select current_database(), format('drop role %I', ?::text), 2
            order by 3""";

    /** Lists the objects outside of the databases, each with its definition. */
    private static final String DEFINITIONS = """
            select 'database ' || datname, concat(datdba, datacl, datconnlimit, datallowconn) from pg_database where datname !~ '^%1$s'
            union all select concat('the settings of ', concat_ws(' in ', 'role ' || rolname, 'database ' || datname)), setconfig::text
                from pg_db_role_setting left join pg_database on pg_database.oid = setdatabase left join pg_roles on pg_roles.oid = setrole
                where coalesce(datname, '') !~ '^%1$s'
            union all select 'role ' || rolname, concat(whole_row, array(select roleid from pg_auth_members where member = whole_row.oid order by 1))
                from pg_authid whole_row
            union all select 'tablespace ' || spcname, '' from pg_tablespace
            union all select 'setting ' || name, setting from pg_file_settings
            union all select 'subscription ' || subname, subenabled::text from pg_subscription
            union all select 'replication origin ' || roname, '' from pg_replication_origin
            union all select 'replication slot ' || slot_name, '' from pg_replication_slots where not temporary
            union all select 'prepared transaction ' || gid, '' from pg_prepared_xacts""".formatted(DatabaseCopies.PREFIX);

    /** Lists for each sequence that hands out blocks of ids its database, and the statement that sets its present position. */
    private static final String POSITIONS_OF_BLOCKS = """
            select current_database(), format('select setval(%L, %s)', format('%I.%I', schemaname, sequencename), last_value)
            from pg_sequences where increment_by > 1 and last_value is not null""";

    private final Login admin;
    private final Map<String, OwnConnection> connections = new ConcurrentHashMap<>();
    private final DatabaseCopies copies = new DatabaseCopies();

    SavedPostgres(Login admin) {
        this.admin = admin;
    }

    /** A connection stays open, because its first queries of the catalog are slow. */
    private AdminSession in(String database) throws SQLException {
        return new AdminSession(connections
                .computeIfAbsent(
                        database,
                        name -> new OwnConnection(admin.to(name), made -> new AdminSession(made).execute(SESSION)))
                .get());
    }

    private void leave(String database) {
        Optional.ofNullable(connections.remove(database)).ifPresent(OwnConnection::close);
    }

    @Override
    public Restore save() throws SQLException {
        return saveServer("first ");
    }

    @Override
    public Restore saveAgain() throws SQLException {
        Restore restore = saveServer("second ");
        return () -> {
            List<List<String>> positions = new ArrayList<>();
            for (String name : in(HOME).list(DATABASES)) {
                positions.addAll(in(name).rows(POSITIONS_OF_BLOCKS));
            }
            List<String> missed = restore.run();
            attemptAll(positions);
            return missed;
        };
    }

    private Restore saveServer(String prefix) throws SQLException {
        AdminSession server = in(HOME);
        Map<String, String> definitions = AdminSession.byName(server.rows(DEFINITIONS));
        List<List<String>> obstacles = server.rows(OBSTACLES);
        List<List<String>> slots = server.rows(SLOTS);
        List<List<String>> unusedSlots =
                slots.stream().filter(slot -> slot.get(4).equals("false")).toList();
        List<String> roles = server.list(ROLES);
        List<Restore> databases = new ArrayList<>();
        for (String name : server.list(DATABASES)) {
            databases.add(saveDatabase(name, prefix + name));
        }
        return () -> {
            in(HOME).execute(END_TRANSACTIONS);
            attemptAll(in(HOME).rows(OBSTACLES).stream()
                    .filter(row -> !obstacles.contains(row))
                    .toList());
            attemptAll(
                    unusedSlots.stream().map(slot -> List.of(HOME, slot.get(1))).toList());
            List<String> missed = new ArrayList<>();
            for (Restore database : databases) {
                missed.addAll(database.run());
            }
            for (String role : in(HOME).list(ROLES)) {
                attemptAll(roles.contains(role) ? List.of() : in(HOME).rows(REMOVAL_OF_ROLE, role, role));
            }
            attemptAll(unusedSlots.stream()
                    .map(slot -> List.of(slot.get(0), slot.get(2)))
                    .toList());
            slots.forEach(slot -> missed.add("the position of replication slot " + slot.get(3)));
            missed.addAll(SavedServer.differences(definitions, AdminSession.byName(in(HOME).rows(DEFINITIONS))));
            return missed;
        };
    }

    /** @param orders each with a database and a statement */
    private void attemptAll(List<List<String>> orders) throws SQLException {
        for (List<String> order : orders) {
            if (exists(order.get(0))) {
                in(order.get(0)).attempt(order.get(1));
            }
        }
    }

    private boolean exists(String database) throws SQLException {
        return in(HOME).list(DATABASES).contains(database);
    }

    // Reference databases#how-the-testkit-undoes-a-run: PostgreSQL | everything, from a copy of the database
    // Reference databases#how-the-testkit-undoes-a-run: PostgreSQL, if a connection stays open (as in a static pool),
    // or if the database has the name `postgres` | only rows, sequences and large objects. New objects are dropped, and
    // changed materialized views are refreshed. Dropped and altered objects stay as they are
    private Restore saveDatabase(String name, String key) throws SQLException {
        Optional<String> copy = leaveIfFree(name) ? copies.copy(in(HOME), name) : Optional.empty();
        if (copy.isPresent()) {
            return () -> restore(name, key, copy.get());
        }
        PostgresContent content = PostgresContent.save(in(name), name, key);
        return () -> exists(name) ? content.restore(in(name)) : List.of();
    }

    private List<String> restore(String name, String key, String copy) throws SQLException {
        if (leaveIfFree(name) && copies.putBack(in(HOME), copy, name)) {
            return List.of();
        }
        PostgresContent content = PostgresContent.save(in(copy), name, key);
        leave(copy);
        copies.drop(in(HOME), copy);
        return content.restore(in(name));
    }

    private boolean leaveIfFree(String database) throws SQLException {
        boolean isFree = !database.equals(HOME) && !copies.isInUse(in(HOME), database);
        if (isFree) {
            leave(database);
        }
        return isFree;
    }

    @Override
    public void close() {
        connections.values().forEach(OwnConnection::close);
    }
}
