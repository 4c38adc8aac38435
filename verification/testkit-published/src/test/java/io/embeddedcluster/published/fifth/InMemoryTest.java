package io.embeddedcluster.published.fifth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.sql.Sql;
import io.embeddedcluster.sql.SqlLink;
import io.embeddedcluster.world.Application;
import io.embeddedcluster.world.World;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** H2 has the moments and the lost commits of the other databases. */
@Timeout(60)
@EmbeddedCluster(brokers = 1)
class InMemoryTest {
    private static final String ORDER = "insert into orders values ('coat')";

    private SqlLink db;
    private Connection connection;
    private Statement statement;

    @BeforeEach
    void createTable(World world) throws SQLException {
        db = Sql.link(world, "db", "jdbc:h2:mem:" + UUID.randomUUID() + ";LOCK_TIMEOUT=30000", "sa", "");
        connection = DriverManager.getConnection(db.jdbcUrl(), "sa", "");
        statement = connection.createStatement();
        statement.execute("create table orders (item varchar(9) primary key)");
        connection.setAutoCommit(false);
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    private List<String> orders() {
        return db.rows("select item from orders").values();
    }

    @Test
    void statementsAndCommitsAreMoments(World world) throws SQLException {
        world.history().start();
        statement.executeQuery("select * from orders").close();
        try (PreparedStatement insert = connection.prepareStatement("insert into orders values (?)")) {
            for (String item : List.of("coat", "hat")) {
                insert.setString(1, item);
                insert.addBatch();
            }
            insert.executeBatch();
        }
        assertThatThrownBy(() -> statement.execute(ORDER)).isInstanceOf(SQLIntegrityConstraintViolationException.class);
        assertThat(connection.isValid(30)).isTrue();
        statement.getConnection().commit();
        statement.execute("select * from orders");

        assertThat(world.history().operations())
                .filteredOn(each -> each.node().equals("db"))
                .map(each -> each.function() + " " + each.subject() + " " + each.detail())
                .endsWith(
                        "select from orders rows=0",
                        "insert into orders rows=2",
                        "insert into orders error=23505",
                        "commit after INSERT into orders result=committed",
                        "select from orders rows=some");
    }

    @ParameterizedTest
    @CsvSource({"lose-request, 0", "lose-answer, 1"})
    void commitHasAnUnknownResult(String fault, int rowCount, World world) throws SQLException {
        world.faults().at("COMMIT after INSERT into orders").onCall(1).inject(fault);
        statement.execute(ORDER);

        assertThatThrownBy(connection::commit).hasFieldOrPropertyWithValue("SQLState", "08006");
        assertThat(connection.isValid(30)).isFalse();
        connection.close();
        assertThat(orders()).hasSize(rowCount);
    }

    @Test
    void killedInstanceLosesItsTransactionAndItsLocks(World world) throws SQLException {
        List<Connection> opened = new CopyOnWriteArrayList<>();
        Application shop = world.application("shop", 1, instance -> {
            Connection own = DriverManager.getConnection(instance.properties().getProperty("sql.db.url"), "sa", "");
            own.setAutoCommit(false);
            own.createStatement().execute(ORDER + ", ('hat')");
            opened.add(own);
            return () -> {};
        });
        shop.instances().get(0).kill();

        statement.execute(ORDER);
        connection.commit();
        assertThatThrownBy(opened.get(0)::commit).isInstanceOf(SQLException.class);
        assertThat(orders()).containsExactly("coat");
    }
}
