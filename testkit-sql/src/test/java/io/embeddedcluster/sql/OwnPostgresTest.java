package io.embeddedcluster.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.internal.engine.process.ChildProcesses;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.sql.internal.setup.Databases;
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

    /** Prints the folder and the process of a server, and ends without its hooks. */
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) throws SQLException {
            ResultSet row = Databases.newPostgres(List.of())
                    .login()
                    .open()
                    .createStatement()
                    .executeQuery("select pg_read_file('postmaster.pid')");
            row.next();
            System.out.println(row.getString(1));
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
            Runtime.getRuntime().halt(0);
        }
    }

    @Test
    void serverAndItsFilesEndWithAKilledJvm(World world) throws IOException {
        ProcessBuilder program =
                new ProcessBuilder(ChildProcesses.java(), "-XX:TieredStopAtLevel=1", Program.class.getName());
        program.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        List<String> lines = program.start().inputReader().lines().toList();

        world.await()
                .until(
                        "the files are gone",
                        () -> !Files.exists(Path.of(lines.get(1)).getParent()));
        world.await()
                .until(
                        "the server has ended",
                        () -> ProcessHandle.of(Long.parseLong(lines.get(0)))
                                .flatMap(server -> server.info().command())
                                .isEmpty());
    }
}
