package io.embeddedcluster.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.internal.engine.process.ProcessFamily;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.sql.internal.setup.Databases;
import io.embeddedcluster.support.DoomedJvm;
import io.embeddedcluster.world.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The testkit starts PostgreSQL from the PATH. */
@Timeout(180)
@Tag("sql-servers")
@EmbeddedCluster(brokers = 1)
class OwnPostgresTest {
    @Test
    void eachLinkHasItsOwnDatabase(World world) {
        String script =
                "\uFEFFcreate table orders (item text); -- it's empty\r\ndo $$ begin insert into orders values ('größe;'); end $$;\r\nvacuum";
        SqlLink first = Sql.postgres(world, "first", script, "insert into orders values ('hat')");
        Sql.postgres(world, "second", script);

        assertThat(first.rows("select item from orders").values()).containsExactly("größe;", "hat");
        assertThat(Sql.linkOf(world, "second").rows("select item from orders").values())
                .containsExactly("größe;");
        assertThatThrownBy(() -> Sql.linkOf(world)).hasMessageContaining("[first, second] (expected: one link");
    }

    /** Debian has PostgreSQL 15 or newer, and lacks the locale of the image unless it is generated. */
    @Test
    void textsSortAsInTheImage(World world) {
        SqlLink db = Sql.postgres(
                world,
                "db",
                "create table items (name text)",
                "insert into items values ('Zoo'), ('a-c'), ('ab'), ('Äpfel'), ('b')");

        assertThat(db.rows("select name from items order by name").values())
                .containsExactly("ab", "a-c", "Äpfel", "b", "Zoo");
    }

    @Test
    void printedCodeCanStandBeforeTheLink(World world) {
        world.faults().at("INSERT into orders").onCall(1).inject("end-session");
        try (Client shop = new Client(
                Sql.postgres(world, "db", "create table orders (id int)").jdbcUrl())) {
            assertThat(shop.outcomes("insert into orders values (1)")).containsExactly("PSQLException 57P01 0");
        }
    }

    @Test
    void wrongScriptIsRefused(World world) {
        assertThatThrownBy(() -> Sql.postgres(world, "db", "create tabel orders"))
                .hasMessageContaining("syntax error at or near \"tabel\"");
    }

    /** Prints the process and the folder of a server. */
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) throws SQLException, InterruptedException {
            ResultSet row = Databases.newPostgres(List.of())
                    .login()
                    .open()
                    .createStatement()
                    .executeQuery("select pg_read_file('postmaster.pid')");
            row.next();
            // A worker ends its children in this way.
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
            System.out.println(row.getString(1));
            Thread.currentThread().join();
        }
    }

    @ParameterizedTest
    @EnumSource
    @EnabledOnOs(OS.LINUX)
    void serverAndItsFilesEndWithAKilledJvm(DoomedJvm.Death death, World world) throws IOException {
        try (DoomedJvm build = new DoomedJvm(Program.class)) {
            ProcessHandle server =
                    ProcessHandle.of(Long.parseLong(build.readLine())).orElseThrow();
            Path data = Path.of(build.readLine());

            build.die(death);

            world.await().until("the files are gone", () -> !Files.exists(data.getParent()));
            world.await().until("the server has ended", () -> !ProcessFamily.lives(server));
        }
    }
}
