package io.embeddedcluster.sql.internal.setup;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One object of MySQL or MariaDB.
 *
 * @param kind as in {@code SHOW CREATE}
 * @param table the table of a trigger, or else the name of the object
 * @param creation the statements that create the object; the grants of a user
 */
record MySqlObject(String kind, String name, String table, List<String> creation) {
    static final String OF_SERVER = "('mysql', 'sys', 'information_schema', 'performance_schema')";
    static final String MODE = "'NO_AUTO_VALUE_ON_ZERO'";

    /** Lists the kind, the schema, the name and the table, in the order of their creation. */
    private static final String ALL = """
            select 'database', schema_name, '', '', 1, 0 from information_schema.schemata where schema_name not in %1$s
            union all select case table_type when 'VIEW' then 'view' when 'SEQUENCE' then 'sequence' else 'table' end, table_schema, table_name, table_name,
                case table_type when 'VIEW' then 5 when 'SEQUENCE' then 2 else 3 end, 0 from information_schema.tables where table_schema not in %1$s
            union all select lower(routine_type), routine_schema, routine_name, routine_name, 4, 0 from information_schema.routines where routine_schema not in %1$s
            union all select 'event', event_schema, event_name, event_name, 6, 0 from information_schema.events
            union all select 'trigger', trigger_schema, trigger_name, event_object_table, 7, action_order from information_schema.triggers
                where trigger_schema not in %1$s
            order by 5, 6""".formatted(OF_SERVER);

    private static final String USERS =
            "select concat(quote(user), if(host = '', '', concat('@', quote(host)))) from mysql.user";

    /** {@return all objects by their titles} */
    static Map<String, MySqlObject> all(AdminSession session) throws SQLException {
        // The text of a view depends on the present schema.
        session.execute("use mysql");
        List<MySqlObject> all = new ArrayList<>();
        for (List<String> row : session.rows(ALL)) {
            String schema = quoted(row.get(1));
            String name = row.get(2).isEmpty() ? schema : schema + "." + quoted(row.get(2));
            all.add(new MySqlObject(
                    row.get(0), name, schema + "." + quoted(row.get(3)), creation(session, row.get(0), schema, name)));
        }
        for (String user : session.list(USERS)) {
            all.add(new MySqlObject("user", user, "", session.list("show grants for " + user)));
        }
        Map<String, MySqlObject> byTitle = new LinkedHashMap<>();
        all.forEach(object -> byTitle.put(object.title(), object));
        return byTitle;
    }

    private static String quoted(String name) {
        return "`" + name.replace("`", "``") + "`";
    }

    private static List<String> creation(AdminSession session, String kind, String schema, String name)
            throws SQLException {
        String query = "show create " + kind + " " + name;
        if (kind.equals("view") && !session.attempt(query)) {
            return List.of();
        }
        List<String> shown = session.rowsOfAll(List.of(query)).get(0);
        String use = "use " + schema;
        return switch (kind) {
            case "database" -> List.of(shown.get(1));
            case "table", "sequence", "view" ->
                List.of(use, shown.get(1).replaceFirst("(?m)^(\\).*) AUTO_INCREMENT=\\d+", "$1"));
            default -> List.of(use, "set sql_mode = '" + shown.get(1) + "'", shown.get(kind.equals("event") ? 3 : 2));
        };
    }

    String title() {
        return kind + " " + name;
    }

    boolean isTrigger() {
        return kind.equals("trigger");
    }

    /** {@return whether a drop and a creation bring the object back} */
    boolean isReplaceable() {
        return !kind.equals("database") && !kind.equals("user");
    }

    void drop(AdminSession session) throws SQLException {
        session.attempt("drop " + kind + " if exists " + name);
    }

    /** A view can need a later view, so the refused objects get further rounds. */
    static void create(AdminSession session, List<MySqlObject> objects) throws SQLException {
        List<MySqlObject> refused = new ArrayList<>();
        for (MySqlObject object : objects) {
            boolean isCreated = true;
            for (String statement : object.kind.equals("user") ? List.<String>of() : object.creation) {
                isCreated = isCreated && session.attempt(statement);
            }
            session.execute("set sql_mode = " + MODE);
            if (!isCreated) {
                refused.add(object);
            }
        }
        if (refused.size() < objects.size()) {
            create(session, refused);
        }
    }
}
