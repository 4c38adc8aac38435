package io.embeddedcluster.sql.internal.setup;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The content of one PostgreSQL database, for a restore in place. The server writes the rows into files of its own folder. A restore removes the newer
 * objects, and reads the files of the tables that have changed. It cannot bring a dropped or altered object back.
 *
 * @param key names the files; a later content with the same key replaces them
 * @param removals the statements that would remove the objects
 * @param definitions of all objects, by their names
 * @param scripts for each table, counter and materialized view, the statements that bring its content back. They differ if the content differs
 */
record PostgresContent(
        String database,
        String key,
        Set<String> removals,
        Map<String, String> definitions,
        Map<String, String> scripts) {

    /** Lists for each object the statement that removes it, in a possible order. The objects of users have ids from 16384 on. */
    private static final String REMOVALS = """
            with own as (select tableoid, oid, relkind, reltype from pg_class where oid >= 16384 and relpersistence <> 't'),
            objects(rank, class, id) as (
                select 1, tableoid, oid from pg_extension
                union all select 2, tableoid, oid from pg_namespace where nspname !~ '^(pg_|public$)'
                union all select 3, tableoid, oid from own where relkind in ('r', 'p', 'v', 'm', 'f')
                union all select 6, tableoid, oid from own where relkind in ('S', 'i', 'I')
                union all select 7, tableoid, oid from pg_trigger where not tgisinternal
                union all select 7, tableoid, oid from pg_policy
                union all select 7, tableoid, oid from pg_publication
                union all select 8, tableoid, oid from pg_type where typtype in ('e', 'd', 'r') or oid in (select reltype from own where relkind = 'c')
                union all select 9, tableoid, oid from pg_proc where oid >= 16384)
            select format('drop %s if exists %s cascade', type, identity), rank from objects, pg_identify_object(class, id, 0)
                where id >= 16384 and identity !~ '^pg_(toast|temp)'
            union all select format('alter table if exists %s drop constraint if exists %I cascade', conrelid::regclass, conname), 4
                from pg_constraint join own on own.oid = conrelid where conislocal and contype not in ('n', 't')
            union all select format('alter table if exists %s drop column if exists %I cascade', attrelid::regclass, attname), 5
                from pg_attribute join own on own.oid = attrelid
                where attrelid >= 16384 and attnum > 0 and attislocal and not attisdropped and relkind in ('r', 'p')
            union all select format('select lo_unlink(%s)', oid), 10 from pg_largeobject_metadata
            order by 2""";

    /**
     * Returns a query that lists each object with its definition. It reads all tables of the catalog, and so also knows the kinds that a restore does
     * not know. It leaves out the parts of other objects, and the columns that change with the rows.
     */
    private static final String QUERY_OF_DEFINITIONS = """
            select format($$
                select name, definition::text from (%s) objects, pg_describe_object(class, id, 0) name
                where name !~ 'pg_(toast|temp)' and (class = 'pg_rewrite'::regclass
                    or not exists (select from pg_depend where classid = class and objid = id and objsubid = 0 and deptype in ('e', 'i')))$$,
                string_agg(format('select tableoid as class, oid as id, %s as definition from %I whole_row where oid >= 16384',
                    case relname
                        when 'pg_class' then $$concat(relowner, relacl, reloptions, relrowsecurity, relreplident, relpersistence,
                            (select pg_sequence from pg_sequence where seqrelid = whole_row.oid),
                            array(select (attname, atttypid, atttypmod, attnotnull, attacl)::text from pg_attribute
                                where attrelid = whole_row.oid and attnum > 0 and not attisdropped order by attnum))$$
                        when 'pg_type' then 'concat(whole_row, array(select enumlabel from pg_enum where enumtypid = whole_row.oid order by oid))'
                        else 'whole_row::text' end,
                    relname), ' union all ' order by relname))
            from pg_class join pg_attribute on attrelid = pg_class.oid and attname = 'oid'
            where pg_class.oid < 12000 and relkind = 'r' and not relisshared and relname not in ('pg_enum', 'pg_largeobject_metadata')""";

    /**
     * Lists a query that returns a name and its script, a statement that saves the rows, and the kind. A new row has a higher {@code xmin} than all
     * saved rows, so each write changes the count or the sum. A materialized view follows its sources.
     */
    private static final String RELATIONS = """
            select format('select %L, %s', case when oid < 16384 then 'the large objects of ' else 'the content of ' end || name, case
                    when relkind = 'S' then format($$format('select setval(%%L, %%s, %%L)', %1$L, last_value, is_called) from %1$s$$, name)
                    when not relispopulated then quote_literal(format('refresh materialized view %s with no data', name))
                    else format($$format('/* %%s %%s */ %%s', count(*), sum(%s), %L) from only %s whole_row$$,
                        case relkind when 'm' then 'hashtext(whole_row::text)' else 'xmin::text::bigint' end,
                        format(case relkind when 'm' then 'refresh materialized view %1$s' else 'delete from only %1$s; copy %1$s from %2$L' end, name, file),
                        name)
                    end),
                case relkind when 'r' then format('copy %s to %L', name, file) end, relkind
            from pg_class, lateral (select oid::regclass::text as name) named,
                lateral (select current_setting('data_directory') || '/embeddedcluster-' || md5(? || ' ' || name) as file) filed
            where relpersistence <> 't' and relkind in ('r', 'S', 'm')
                and (oid >= 16384 or oid in ('pg_largeobject'::regclass, 'pg_largeobject_metadata'::regclass))
            order by relkind = 'm', oid""";

    /** The function of an index or a check can call other functions without their schema. The path lasts for one text of statements. */
    private static final String WITH_ALL_SCHEMAS = """
            select set_config('search_path', string_agg(quote_ident(nspname), ',' order by oid), true) from pg_namespace where nspname !~ '^pg_'""";

    /** @param database that the content is for; the session can belong to a copy of this database */
    static PostgresContent save(AdminSession session, String database, String key) throws SQLException {
        List<List<String>> relations = session.rows(RELATIONS, key);
        session.execute(String.join(";", column(relations, 1)));
        return new PostgresContent(
                database, key, Set.copyOf(session.list(REMOVALS)), definitions(session), scripts(session, relations));
    }

    private static List<String> column(List<List<String>> rows, int index) {
        return rows.stream().map(row -> row.get(index)).toList();
    }

    private static Map<String, String> definitions(AdminSession session) throws SQLException {
        return AdminSession.byName(
                session.rows(session.list(QUERY_OF_DEFINITIONS).get(0)));
    }

    private static Map<String, String> scripts(AdminSession session, List<List<String>> relations) throws SQLException {
        List<List<String>> rows =
                session.rowsOfAll(Stream.concat(Stream.of(WITH_ALL_SCHEMAS), column(relations, 0).stream())
                        .toList());
        return AdminSession.byName(rows.subList(1, rows.size()));
    }

    /** {@return the names of the objects that still differ} */
    List<String> restore(AdminSession session) throws SQLException {
        for (String removal : session.list(REMOVALS)) {
            if (!removals.contains(removal)) {
                session.attempt(WITH_ALL_SCHEMAS + ";" + removal);
            }
        }
        List<String> missed = new ArrayList<>(SavedServer.differences(definitions, definitions(session)));
        List<List<String>> relations = session.rows(RELATIONS, key);
        for (String name : SavedServer.differences(scripts, scripts(session, relations))) {
            if (!scripts.containsKey(name) || !session.attempt(WITH_ALL_SCHEMAS + ";" + scripts.get(name))) {
                missed.add(name);
            }
        }
        if (!views(relations).isEmpty()) {
            // A refresh misses the saved content if this content was stale.
            scripts(session, views(session.rows(RELATIONS, key))).entrySet().stream()
                    .filter(view -> !view.getValue().equals(scripts.get(view.getKey())))
                    .forEach(view -> missed.add(view.getKey()));
        }
        return missed.stream().map(name -> name + " in database " + database).toList();
    }

    private static List<List<String>> views(List<List<String>> relations) {
        return relations.stream().filter(row -> row.get(2).equals("m")).toList();
    }
}
