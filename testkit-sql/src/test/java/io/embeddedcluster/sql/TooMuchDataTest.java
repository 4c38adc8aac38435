package io.embeddedcluster.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.support.SmallHeap;
import io.embeddedcluster.world.World;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The link shares a small heap with the driver. The testkit starts PostgreSQL from the PATH. */
@Tag("sql-servers")
class TooMuchDataTest {

    @Test
    void linkServesOn() throws Exception {
        assertThat(SmallHeap.assertPasses(FloodTestCase.class)).contains("the link db refuses a request");
    }

    @EmbeddedCluster(brokers = 1)
    static class FloodTestCase {

        private SqlLink db;

        @BeforeEach
        void start(World world) {
            db = Sql.postgres(world, "db", "create table options (item text)");
        }

        private void run(String sql, Object... values) {
            try (Client shop = new Client(db.jdbcUrl())) {
                shop.run(sql, values);
            }
        }

        @Test
        @Order(1)
        void hugeValuesAreRefused() {
            assertThatThrownBy(() -> run("insert into options values (?)", "x".repeat(40_000_000)))
                    .cause()
                    .hasMessageContainingAll("refuses a request", "-Xmx");
            assertThatThrownBy(() -> run("select repeat('x', 100000000)"))
                    .cause()
                    .hasMessageContainingAll("refuses a row", "-Xmx");

            run("insert into options values (?)", "x".repeat(20_000_000));
        }

        @Test
        @Order(2)
        void longStatementsGetAnAnswer() {
            run("insert into options select 'copy' where 1 in (1" + ",1".repeat(1_000_000) + ")");

            assertThatThrownBy(() -> run("create table options2 as values (1" + ",1".repeat(1_000_000) + ")"))
                    .cause()
                    .hasMessageContaining("too long");
        }

        @Test
        @Order(3)
        void serverRefusesDeepStatement() {
            assertThatThrownBy(() -> run("select " + "lo_export(".repeat(30_000) + "1" + ", 'a')".repeat(30_000)))
                    .hasMessageContaining("42601");
        }

        @Test
        void nextTestPasses() {
            run("insert into options values ('coat')");

            assertThat(db.rows("select item from options").values()).containsExactly("coat");
        }
    }
}
