package io.embeddedcluster.sql;

import org.junit.jupiter.api.Tag;

@Tag("sql-servers")
class MariaDbTest extends MySqlContract {

    MariaDbTest() {
        super(Server.MARIADB, "");
    }
}
