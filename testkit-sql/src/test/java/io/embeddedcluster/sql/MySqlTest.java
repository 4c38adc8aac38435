package io.embeddedcluster.sql;

import static org.assertj.core.api.Assertions.assertThat;

import com.mysql.cj.jdbc.JdbcStatement;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("comparison")
class MySqlTest extends MySqlContract {

    MySqlTest() {
        super(Server.MYSQL, "");
    }

    @Test
    void requiredTlsPassesAsBytesAndTheLinkKnowsIt() {
        SqlLink secure = Sql.link(world, "secure", url + "&sslMode=REQUIRED", Server.USER, Server.PASSWORD);

        assertThat(withOrders(connect(secure.jdbcUrl()).outcomes(ORDER))).containsExactly("ok", "coat");
        assertThat(unreadReasons()).contains("connections with TLS pass as bytes");
    }

    @Test
    void statementBehindQueryAttributesIsAMoment() throws SQLException {
        try (JdbcStatement statement = (JdbcStatement) linked().connection.createStatement()) {
            statement.setAttribute("trace", "delete from stock");
            statement.setAttribute("nothing", null);
            statement.setAttribute("number", 7L);
            statement.execute(ORDER);
        }

        assertThat(history()).containsExactly("insert into orders rows=1 OK");
    }
}
