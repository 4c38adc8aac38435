package io.embeddedcluster.sql.internal.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;

class SavedRowsTest {

    @Test
    void runningApplicationGetsItsRowsBackButNoBlockOfIdsTwice() throws SQLException {
        try (Connection admin = DriverManager.getConnection("jdbc:h2:mem:");
                Statement statement = admin.createStatement()) {
            statement.execute("create sequence single; create sequence blocks increment by 50");
            statement.execute("create table orders as select 'coat' item");
            Runnable restore = SavedRows.save(admin);
            assertThat(next(statement)).isEqualTo("coat 1 1");
            statement.execute("update orders set item = 'hat'");

            restore.run();

            assertThat(next(statement)).isEqualTo("coat 1 51");
        }
    }

    private static String next(Statement statement) throws SQLException {
        try (ResultSet row = statement.executeQuery(
                "select concat_ws(' ', item, next value for single, next value for blocks) from orders")) {
            assertThat(row.next()).isTrue();
            return row.getString(1);
        }
    }
}
