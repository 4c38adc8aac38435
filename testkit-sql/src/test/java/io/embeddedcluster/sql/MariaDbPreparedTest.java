package io.embeddedcluster.sql;

import org.junit.jupiter.api.Tag;

@Tag("sql-servers")
class MariaDbPreparedTest extends MySqlContract {

    MariaDbPreparedTest() {
        super(Server.MARIADB, "&useServerPrepStmts=true");
    }
}
