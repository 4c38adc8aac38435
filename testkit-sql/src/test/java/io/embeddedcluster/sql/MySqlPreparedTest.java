package io.embeddedcluster.sql;

import org.junit.jupiter.api.Tag;

@Tag("comparison")
class MySqlPreparedTest extends MySqlContract {

    MySqlPreparedTest() {
        super(Server.MYSQL, "&useServerPrepStmts=true&useCursorFetch=true");
    }
}
