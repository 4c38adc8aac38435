package io.embeddedcluster.sql.internal.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PsqlScriptTest {

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void statementsHaveTheirLinesAndDatabases(String lineEnd) {
        String script = String.join(
                lineEnd,
                "\uFEFF-- it's a comment",
                "\\restrict abc",
                "create table days (begin date); select '\\c;', 1::text;",
                "\\connect \"other\"",
                "create function one() returns int begin atomic select case when true then 1 end; end;",
                "vacuum");

        assertThat(PsqlScript.statements("1.sql", script))
                .map(each -> each.firstLine() + " " + each.database().orElse("-") + " " + each.sql())
                .containsExactly(
                        "3 - create table days (begin date)",
                        "3 - select '\\c;', 1::text",
                        "4 other ",
                        "5 other create function one() returns int begin atomic select case when true then 1 end; end",
                        "6 other vacuum");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            \\copy orders to out.csv | psql's command \\copy
            \\o out.txt | psql's command \\o
            \\! date | psql's command \\!
            select 1 \\g out.txt | psql's command \\g
            \\ | psql's command \\
            copy orders (id) from stdin; | COPY with STDIN
            alter database :DBNAME owner to shop | a variable of psql
            """)
    void featureOfPsqlIsRefusedWithItsLine(String line, String lack) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PsqlScript.statements("1.sql", "select 1;\n" + line))
                .withMessageStartingWith("1.sql, line 2: " + lack);
    }
}
