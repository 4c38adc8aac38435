package io.embeddedcluster.sql.internal.setup;

/**
 * The queries with which {@link Snapshots} reads one kind of server.
 *
 * @param session switches foreign keys off, and limits the wait for a lock
 * @param otherDatabases lists the databases that need a connection of their own
 * @param endings lists the statements that end the open transactions of other connections
 * @param removals lists for each object the statement that removes it, in a possible order
 * @param readers lists a query for each table and counter; this query returns a name, and the statements that bring the present content back
 */
record Catalog(String session, String otherDatabases, String endings, String removals, String readers) {
    /** The objects of users have ids from 16384 on. */
    static final Catalog POSTGRESQL = new Catalog(
            "set session_replication_role = replica; set lock_timeout = '30s'; set search_path = ''; set jit = off",
            "select datname from pg_database where oid >= 16384 and datallowconn and datname <> current_database()",
            """
            select format('select pg_terminate_backend(%s)', pid) from pg_stat_activity
            where xact_start is not null and backend_type = 'client backend' and pid <> pg_backend_pid()""",
            """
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
                union all select 9, tableoid, oid from pg_proc)
            select format('drop %s if exists %s cascade', type, identity), rank from objects, pg_identify_object(class, id, 0)
                where id >= 16384 and identity !~ '^pg_(toast|temp)'
            union all select format('alter table if exists %s drop constraint if exists %I cascade', conrelid::regclass, conname), 4
                from pg_constraint join own on own.oid = conrelid where conislocal and contype not in ('n', 't')
            union all select format('alter table if exists %s drop column if exists %I cascade', attrelid::regclass, attname), 5
                from pg_attribute join own on own.oid = attrelid
                where attrelid >= 16384 and attnum > 0 and attislocal and not attisdropped and relkind in ('r', 'p')
            union all select format('drop database %I with (force)', datname), 10 from pg_database where oid >= 16384
            order by 2""",
            """
            select case relkind
                when 'S' then format($$select %1$L, format('select setval(%%L, %%s, %%L)', %1$L, last_value, is_called) from %1$s$$, oid::regclass)
                else format($$select %1$L, %2$L || quote_nullable(array_agg(whole_row)::text) || %3$L from only %1$s whole_row$$,
                    oid::regclass,
                    format('delete from only %1$s; insert into %1$s (%2$s) overriding system value select %2$s from unnest(', oid::regclass, names),
                    format('::%s[])', oid::regclass))
                end
            from pg_class, lateral (select string_agg(quote_ident(attname), ', ' order by attnum) names from pg_attribute
                where attrelid = oid and attnum > 0 and not attisdropped and attgenerated = '') columns
            where oid >= 16384 and relpersistence <> 't' and relkind in ('r', 'S') and names is not null""");

    private static final String OF_SERVER = "('mysql', 'sys', 'information_schema', 'performance_schema')";

    /** MariaDB leaves out the comment for MySQL 8. */
    static final Catalog MYSQL = new Catalog(
            """
            set foreign_key_checks = 0, lock_wait_timeout = 30, group_concat_max_len = 1073741824, time_zone = '+00:00',
                sql_mode = 'NO_AUTO_VALUE_ON_ZERO' /*!80003 , information_schema_stats_expiry = 0 */""",
            "select 1 from dual where false",
            "select concat('kill ', trx_mysql_thread_id) from information_schema.innodb_trx where trx_mysql_thread_id not in (0, connection_id())",
            """
            select concat('drop trigger if exists `', trigger_schema, '`.`', trigger_name, '`'), 1
                from information_schema.triggers where trigger_schema not in %1$s
            union all select concat('drop ', routine_type, ' if exists `', routine_schema, '`.`', routine_name, '`'), 1
                from information_schema.routines where routine_schema not in %1$s
            union all select concat('drop ', if(table_type = 'VIEW', 'view', 'table'), ' if exists `', table_schema, '`.`', table_name, '`'), 2
                from information_schema.tables where table_schema not in %1$s
            union all select concat('drop database `', schema_name, '`'), 3 from information_schema.schemata
            order by 2""".formatted(OF_SERVER),
            """
            select concat('select ', quote(name), ', concat(', quote(concat('delete from ', name)),
                ', if(count(*) = 0, "", concat(', quote(concat('; insert into ', name, ' (', names, ') values ')),
                ', group_concat("(", concat_ws(",", ', cells, '), ")"))), ',
                quote(ifnull(concat('; alter table ', name, ' auto_increment = ', auto_increment), '')), ') from ', name)
            from information_schema.tables join (
                select table_schema, table_name, concat('`', table_schema, '`.`', table_name, '`') name,
                    group_concat('`', column_name, '`' order by ordinal_position) names,
                    group_concat('ifnull(concat("convert(x''', '", hex(cast(`', column_name, if(data_type = 'float', '` + 0e0', '`'),
                        ' as binary)), "'' using ', if(data_type = 'json', 'utf8mb4', 'binary'), ')"), "null")' order by ordinal_position) cells
                from information_schema.columns where table_schema not in %s and ifnull(generation_expression, '') = ''
                group by table_schema, table_name) known using (table_schema, table_name)
            where table_type = 'BASE TABLE'""".formatted(OF_SERVER));
}
