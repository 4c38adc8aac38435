package io.embeddedcluster.sql.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No server gets these texts. */
class FileGuardTest {
    private final FileGuard guard = new FileGuard(new SqlScanner(false, false));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "copy orders to '/out.csv'",
                "select 1; COPY shop.\"orders\" (id, item) TO E'C:\\\\out.csv' WITH (FORMAT csv)",
                "-- export\rcopy (select item from orders where item <> ';') to $p$/out.csv$p$",
                "copy orders from '../in.csv'",
                "copy orders to program 'gzip'",
                "select pg_catalog.lo_export(lo_from_bytea(0, 'a'), '/out')",
                "select lo_export(picture, 'a' || name) from items",
                "select lo_export($1, $2)",
                "select lo_import('/in')",
                "select pg_read_file('/in', 0, 9)",
                "select pg_file_rename('a', '/b')",
                "create tablespace fast owner shop location '/fast'",
                "alter system set archive_command = 'gzip'",
                "alter system set basic_archive.archive_directory to '/wal'",
                "alter system set \"log_directory\" = '/logs'",
                "create foreign table stock (item text) server files options (format 'csv', filename '/in.csv')",
                "alter foreign table stock options (set program 'gzip')",
                "do $$ begin if true then copy orders to '/out.csv'; end if; end $$",
                "do language plpgsql 'begin copy orders to ''/out.csv''; end'",
                "do $$ begin execute format('copy %I to %L', 'orders', folder); end $$",
                "do $$ begin execute 'copy ' || name || ' to ''' || folder || '/out.csv'''; end $$",
                "do $$ begin execute 'copy orders ' || 'to ' || quote_literal(path); end $$",
                "do $$ declare job text := 'copy orders to ''/out.csv'''; begin execute job; end $$",
                "do $$ begin part := 'copy orders to '; job := part || path; execute job; end $$",
                "do $$ begin select 1, 'copy orders to ' || path into n, job; execute job; end $$",
                "do $$ begin for job in select 'copy orders to ' || path loop execute job; end loop; end $$",
                "do $$ begin job := 'copy orders to ' || path; execute 'select 1; ' || job; end $$",
                "do $$ begin job := 'lo_export(1, ''/out'')'; execute 'select ' || job; end $$",
                "insert into pictures values (1), (\"lo_import\"('/in'))",
                "do $a$ begin execute $b$ do $c$ begin perform lo_export(1, '/out'); end $c$ $b$; end $a$",
                "create function save() returns void language sql as $$ copy orders to '/out.csv' $$",
                "create function save() returns int begin atomic select 1; select lo_export(1, '/out'); end"
            })
    void statementForTheMachineIsReplaced(String sql) {
        assertThat(guard.checked(sql)).startsWith("DO $testkit$").matches(FileGuard::hasCaused);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "copy orders from stdin with (format csv, null '/')",
                "copy (select '/a' from orders) to stdout",
                "copy orders from 'in.csv'",
                "insert into notes values ('copy orders to ''/out.csv''') -- copy orders to '/out.csv'",
                "select copy, case when true then copy end from program",
                "select lo_export(1, 'picture'), pg_read_file(pg_current_logfile()), pg_ls_dir('.')",
                "grant execute on function pg_read_file(text), lo_export(oid, text) to shop",
                "alter system set wal_level = logical",
                "alter system set search_path = '/'; alter system set archive_command to default",
                "alter system set shared_preload_libraries = 'pg_stat_statements'",
                "alter system set log_filename = 'postgresql-%H:%M.log'",
                "create tablespace fast location ''",
                "update options set filename = '/a', program = 'b', location = '/c'",
                "do $$ begin raise notice 'copy rows to %', a; execute 'copy orders to stdout'; end $$",
                "do $$ begin note := 'copy rows to ' || a; end $$",
                "do $$ begin execute 'vacuum'; insert into notes values ('copy rows to ' || a); end $$",
                "do $$ declare note text := 'Copy rows from'; begin execute 'vacuum'; end $$",
                "do $$ begin note := 'Copy rows from ' || name; execute 'truncate ' || name; end $$",
                "do $$ begin note := 'Copy rows from ' || name; execute 'call log($1)' using note; end $$",
                "do $$ begin note := 'Copy rows from ' || name; execute format('insert into log values (%L)', note); end $$",
                "do $$ begin call log('Copy rows from ' || name); comment on table a is 'Copy rows from'; execute job; end $$",
                "copy orders to",
                "do $a$ copy '",
                "select pg_read_file(,"
            })
    void otherStatementStays(String sql) {
        assertThat(guard.checked(sql)).isEqualTo(sql);
    }

    /** PostgreSQL refuses a relative path in these statements. */
    @ParameterizedTest
    @CsvSource({"copy orders to '/out.csv', COPY TO STDOUT", "create tablespace a location '/a', default tablespace"})
    void adviceWorksInPostgres(String sql, String advice) {
        assertThat(guard.checked(sql)).contains(advice).doesNotContain("relative");
    }

    @Test
    void sqlInTooManyStringsIsRefused() {
        String sql = "copy orders to stdout";
        for (int level = 0; level < 9; level++) {
            sql = "do $a" + level + "$ " + sql + " $a" + level + "$";
        }

        assertThat(guard.checked(sql)).contains("too deep");
    }

    @Test
    void functionInPlPgSqlGetsABodyThatFails() {
        String checked = guard.checked(
                "create function save() returns void as $$ begin copy orders to '/out.csv'; end $$ language plpgsql; select 1");

        assertThat(checked)
                .startsWith("create function save() returns void as ")
                .endsWith(" language plpgsql; select 1")
                .doesNotContain("out.csv")
                .matches(FileGuard::hasCaused);
        assertThat(guard.checked(checked)).isEqualTo(checked);
    }
}
