package io.embeddedcluster.sql.internal.setup;

import io.embeddedcluster.sql.internal.engine.Login;
import io.embeddedcluster.sql.internal.engine.OwnConnection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Saves a server of MySQL or MariaDB. They have no templates, so the rows go into temporary tables, and each object has the statement that
 * creates it.
 *
 * <p>Threading: one thread at a time.
 */
final class SavedMySql implements SavedServer {
    /** With READ COMMITTED, a copy locks no rows. MariaDB leaves out the comment for MySQL 8. */
    private static final String SESSION = """
            set foreign_key_checks = 0, lock_wait_timeout = 30, group_concat_max_len = 1048576, time_zone = '+00:00',
                sql_mode = %s /*!80003 , information_schema_stats_expiry = 0 */;
            set session transaction isolation level read committed""".formatted(MySqlObject.MODE);

    // Reference databases#how-the-testkit-undoes-a-run: With MySQL, the testkit restores neither the binary log nor the
    // rows of FEDERATED, CONNECT and Spider tables. The summary of the exploration does not warn of this.
    /**
     * Lists the name of each table, a query for its name and its script, and the statements that save its rows. Scripts differ if the rows differ.
     * It leaves out the engines whose rows lie in a foreign store.
     */
    private static final String TABLES = """
            select name,
                concat('select ', quote(name), ', concat("/* ", count(*), " ", ifnull(sum(crc32(concat_ws(",", ', sums, '))), 0), " */", ',
                    quote(concat('start transaction; delete from ', name, '; insert into ', name, ' (', names, ') select * from ', copy, '; commit',
                        ifnull(concat('; alter table ', name, ' auto_increment = ', auto_increment), ''))),
                    ') from ', name, if(table_type = 'BASE TABLE', '', ' for system_time all')),
                concat('drop temporary table if exists ', copy, '; create temporary table ', copy, ' as select ', names, ' from ', name)
            from information_schema.tables join (
                select table_schema, table_name, concat('`', table_schema, '`.`', table_name, '`') name,
                    concat('mysql.embeddedcluster_', left(sha2(concat(table_schema, '.', table_name), 256), 32)) copy,
                    group_concat('`', column_name, '`' order by ordinal_position) names,
                    group_concat('ifnull(crc32(`', column_name, if(data_type = 'float', '` + 0e0', '`'), '), "")' order by ordinal_position) sums
                from information_schema.columns where table_schema not in %1$s and ifnull(generation_expression, '') = ''
                group by table_schema, table_name) known using (table_schema, table_name)
            where table_type in ('BASE TABLE', 'SYSTEM VERSIONED') and table_schema not in %1$s
                and lower(engine) not in ('federated', 'connect', 'spider')
            union all select name,
                concat('select ', quote(name), ', concat(', quote(concat('alter sequence ', name, ' restart with ')), ', next_not_cached_value) from ', name),
                ''
            from (select concat('`', table_schema, '`.`', table_name, '`') name from information_schema.tables
                where table_schema not in %1$s and table_type = 'SEQUENCE') sequences""".formatted(MySqlObject.OF_SERVER);

    private static final String SETTINGS =
            "show global variables where variable_name not rlike 'gtid|timestamp|^wsrep|^innodb_buffer_pool'";

    // Reference databases#how-the-testkit-undoes-a-run: With MySQL, the saved rows are in temporary tables of the
    // testkit's connection, so your test must not kill this connection.
    private final OwnConnection main;

    SavedMySql(Login admin) {
        main = new OwnConnection(admin, connection -> new AdminSession(connection).execute(SESSION));
    }

    @Override
    public Restore save() throws SQLException {
        AdminSession session = new AdminSession(main.get());
        Set<String> prepared = InnoDbTransactions.prepared(session);
        Map<String, MySqlObject> objects = MySqlObject.all(session);
        for (List<String> table : session.rows(TABLES)) {
            if (table.get(2).isEmpty()) {
                emptyCache(session, table.get(0));
            } else {
                session.execute(table.get(2));
            }
        }
        Map<String, String> scripts = scripts(session);
        Map<String, String> settings = AdminSession.byName(session.rows(SETTINGS));
        return () -> {
            AdminSession later = new AdminSession(main.get());
            InnoDbTransactions.end(later, prepared);
            restore(later, objects, scripts);
            List<String> missed = new ArrayList<>(SavedServer.differences(objects, MySqlObject.all(later)));
            SavedServer.differences(scripts, scripts(later)).forEach(name -> missed.add("the content of " + name));
            SavedServer.differences(settings, AdminSession.byName(later.rows(SETTINGS)))
                    .forEach(name -> missed.add("setting " + name));
            return missed;
        };
    }

    /** A sequence shows only the end of its cache. After a restart, this end is its next value. */
    private static void emptyCache(AdminSession session, String sequence) throws SQLException {
        if (session.attempt("set @next = nextval(" + sequence + ")")) {
            session.execute("alter sequence " + sequence + " restart with "
                    + session.list("select @next").get(0));
        }
    }

    private static Map<String, String> scripts(AdminSession session) throws SQLException {
        return AdminSession.byName(session.rowsOfAll(
                session.rows(TABLES).stream().map(row -> row.get(1)).toList()));
    }

    // Reference databases#how-the-testkit-undoes-a-run: MySQL, MariaDB | rows, `AUTO_INCREMENT` counters, sequences,
    // tables, views, routines, triggers and events. No trigger fires for a restored row
    private static void restore(AdminSession session, Map<String, MySqlObject> objects, Map<String, String> scripts)
            throws SQLException {
        Map<String, MySqlObject> present = MySqlObject.all(session);
        for (MySqlObject object : present.values()) {
            MySqlObject saved = objects.get(object.title());
            if (saved == null || (object.isReplaceable() && !saved.equals(object))) {
                object.drop(session);
            }
        }
        List<MySqlObject> missing = objects.values().stream()
                .filter(object -> !object.equals(present.get(object.title())))
                .toList();
        MySqlObject.create(
                session, missing.stream().filter(object -> !object.isTrigger()).toList());
        List<String> changed = SavedServer.differences(scripts, scripts(session));

        // A trigger cannot be switched off, and it ends with its table.
        Set<String> tables = missing.stream().map(MySqlObject::table).collect(Collectors.toSet());
        List<MySqlObject> triggers = objects.values().stream()
                .filter(object ->
                        object.isTrigger() && (changed.contains(object.table()) || tables.contains(object.table())))
                .toList();
        for (MySqlObject trigger : triggers) {
            trigger.drop(session);
        }
        for (String name : changed) {
            if (scripts.containsKey(name) && !session.attempt(scripts.get(name))) {
                session.execute("rollback");
            }
        }
        MySqlObject.create(session, triggers);
    }

    @Override
    public void close() {
        main.close();
    }
}
