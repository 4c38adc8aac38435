package io.embeddedcluster.sql;

import org.junit.jupiter.api.Tag;

@Tag("sql-servers")
class PostgresSimpleQueryTest extends LinkContract {

    PostgresSimpleQueryTest() {
        super(Server.POSTGRESQL, "&preferQueryMode=simple");
    }
}
