package io.embeddedcluster.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.sql.internal.engine.Database;
import io.embeddedcluster.sql.internal.setup.Databases;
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
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** H2 has the moments and the lost commits of the other databases. */
@Timeout(60)
@Tag("portable")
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
    void tooDeepStatementGetsTheErrorOfH2() throws SQLException {
        assertThatThrownBy(() -> statement.execute("select " + "(".repeat(100_000) + "1" + ")".repeat(100_000)))
                .isInstanceOf(StackOverflowError.class);

        assertThat(statement.executeUpdate(ORDER)).isOne();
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

    /** The functions of {@link #hiddenWriteKeepsItsCommit}. */
    public static final class Functions {
        private Functions() {}

        public static int drain(Connection connection) throws SQLException {
            try (Statement statement = connection.createStatement()) {
                return statement.executeUpdate("merge into orders values ('coat')");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "select drain(), SELECT drain()",
        "{call drain()}, CALL drain()",
        "delete from jobs where drain() = 0, DELETE from jobs"
    })
    void hiddenWriteKeepsItsCommit(String sql, String name, World world) throws SQLException {
        statement.execute("create alias drain for '" + Functions.class.getName() + ".drain'");
        statement.execute("create table jobs as select 1 as id");
        world.faults().at("COMMIT after " + name).onCall(1).inject("lose-answer");
        statement.execute("delete from jobs where id = 2");
        connection.commit();
        statement.execute(sql);

        assertThatThrownBy(connection::commit).hasFieldOrPropertyWithValue("SQLState", "08006");
        assertThat(orders()).containsExactly("coat");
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

    @Test
    void errorsOfARealServerAreRefused() {
        assertThatThrownBy(db.faults()::failOver).hasMessageContaining("or a real PostgreSQL");
        assertThatThrownBy(db.faults().statement("UPDATE")::deadlock).hasMessageContaining("or a real PostgreSQL");
    }

    @Test
    void onlyADatabaseThatARunHasCreatedEndsWithItsLink() throws SQLException {
        String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
        Supplier<Boolean> isNew = () -> {
            Database database = Databases.at(url, "sa", "");
            database.closing().run();
            return database.isFresh();
        };
        assertThat(List.of(Bridge.data().undoAfter(isNew), Bridge.data().undoAfter(isNew)))
                .containsOnly(true);
        DriverManager.getConnection(url, "sa", "").close();
        assertThat(List.of(Bridge.data().undoAfter(isNew), Bridge.data().undoAfter(isNew)))
                .containsOnly(false);
    }
}
