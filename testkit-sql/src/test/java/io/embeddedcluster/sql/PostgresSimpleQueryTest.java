package io.embeddedcluster.sql;

import org.junit.jupiter.api.Tag;

@Tag("sql-servers")
class PostgresSimpleQueryTest extends PostgresContract {

    PostgresSimpleQueryTest() {
        super("&preferQueryMode=simple");
    }
}
