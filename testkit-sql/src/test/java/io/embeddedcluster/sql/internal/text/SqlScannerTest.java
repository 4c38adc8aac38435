package io.embeddedcluster.sql.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlScannerTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            false | /* a /* b */ delete */ insert into shop."Orders" values (1) | INSERT into orders
            false | begin; update only stock set a = ';'; commit                | BEGIN, UPDATE stock, COMMIT
            false | with d as (delete from outbox returning *) select * from d  | DELETE from outbox
            false | with d as (select * from jobs for update) select * from d   | SELECT from jobs
            false | select extract(day from placed) from (select * from größe) o | SELECT from größe
            false | select $x$; delete from a $x$, E'\\'; delete from b'        | OTHER
            false | select * from place($1)                                     | SELECT place()
            false | select now(); select 1; select * from pg_catalog.pg_type    | OTHER, OTHER, OTHER
            false | select shop.drain(); do $$begin delete from a; end$$        | SELECT drain(), DO block
            true  | {? = call place(?)}; do 1; do drain(); select drain() from dual | CALL place(), OTHER, DO drain(), SELECT drain()
            false | rollback to savepoint a; abort                              | OTHER, ROLLBACK
            true  | insert ignore `orders` values ('a\\'; delete from b')       | INSERT into orders
            true  | select "from secret" from dual # from orders                | OTHER
            true  | set statement max_statement_time=1 for delete o from orders o | DELETE from orders
            true  | create trigger a begin set b = 1; delete from c; end        | OTHER
            true  | set autocommit=0; set autocommit=1                          | OTHER, COMMIT
            """)
    void findsVerbsAndTablesOutsideOfValuesAndComments(boolean isMySql, String sql, String names) {
        assertThat(scan(isMySql, sql).stream().map(SqlStatement::words)).containsExactly(names.split(", ", -1));
    }

    private static List<SqlStatement> scan(boolean isMySql, String sql) {
        return new SqlScanner(isMySql, isMySql).scan(StandardCharsets.UTF_8.encode(sql));
    }

    @ParameterizedTest
    @CsvSource({
        "select * from jobs for update, true",
        "select * from jobs for update skip locked, false",
        "update jobs set locked = true, true",
        "insert into jobs values (1), false",
        "insert into jobs values (1) on conflict (id) do update set a = 1, true"
    })
    void knowsWhichStatementWaitsForRows(String sql, boolean waits) {
        assertThat(scan(false, sql).get(0).waitsForRows()).isEqualTo(waits);
    }

    @Test
    void noOrderOfWordsFailsOrShowsAValue() {
        String[] words =
                "do { ? select from insert into delete update with call copy load table set statement for ( ) . ; a 'secret' 4711 $1"
                        .split(" ", -1);
        Random random = new Random(1);
        for (int count = 0; count < 20_000; count++) {
            String sql = random.ints(random.nextInt(9), 0, words.length)
                    .mapToObj(index -> words[index])
                    .collect(Collectors.joining(" "));
            assertThat(scan(
                                    random.nextBoolean(),
                                    sql.substring(0, sql.length() - random.nextInt(Math.min(3, sql.length() + 1))))
                            .toString())
                    .as(sql)
                    .doesNotContain("secr", "471");
        }
    }
}
