package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.sql.Sql;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;
import org.testcontainers.containers.PostgreSQLContainer;
import org.testcontainers.images.builder.Transferable;

/** A served PostgreSQL leaves the files of this machine alone. Each statement aims at a file in a folder of the test. */
@Timeout(180)
@Tag("comparison")
@SuppressWarnings("deprecation") // Testcontainers 2 has moved the class.
class MachineFilesTest {
    private static final String REASON = "runs on your machine";

    private static final PostgreSQLContainer<?> SHARED = new PostgreSQLContainer<>("postgres:14")
            .withCommand("postgres -c wal_level=logical -c log_filename=shop.log");

    @TempDir
    Path folder;

    private Path file;

    @BeforeAll
    static void start() throws SQLException {
        WithoutDocker.assume();
        SHARED.start();
        run(SHARED.getJdbcUrl(), "select lo_from_bytea(7, 'a')");
    }

    @AfterAll
    static void stop() {
        SHARED.stop();
    }

    /** Under root, the server runs as another user. */
    @BeforeEach
    void createFileThatTheServerMayWrite() throws IOException {
        file = Files.writeString(folder.resolve("notes.txt"), "mine");
        boolean unusedHasModes =
                folder.toFile().setExecutable(true, false) && file.toFile().setWritable(true, false);
    }

    @AfterEach
    void requireUntouchedFile() {
        assertThat(file).hasContent("mine");
    }

    private static Connection connect(String url) throws SQLException {
        return DriverManager.getConnection(url, "test", "test");
    }

    private static void run(String url, String sql) throws SQLException {
        try (Connection connection = connect(url);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private String copy() {
        return "copy (select 1) to '" + file + "'";
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "copy (select 1) to 'FILE'",
                "copy (select 1) to program 'cat > \"FILE\"'",
                "select lo_export(7, 'FILE')",
                "select pg_read_file('FILE')",
                "do $$ begin execute format('copy (select 1) to %L', 'FILE'); end $$",
                "alter system set external_pid_file = 'FILE'",
                "create tablespace fast location 'FILE'"
            })
    void statementIsRefusedWithTheReason(String sql) {
        for (String mode : new String[] {"simple", "extended"}) {
            assertThatThrownBy(() ->
                            run(SHARED.getJdbcUrl() + "&preferQueryMode=" + mode, sql.replace("FILE", file.toString())))
                    .hasMessageContaining(REASON)
                    .hasFieldOrPropertyWithValue("SQLState", "42501");
        }
    }

    @Test
    void refusalOfAPreparedStatementEndsOnlyItsTransaction() throws SQLException {
        try (Connection connection = connect(SHARED.getJdbcUrl());
                Statement other = connection.createStatement();
                PreparedStatement export = connection.prepareStatement("select lo_export(7, ?)")) {
            connection.setAutoCommit(false);
            export.setString(1, file.toString());

            assertThatThrownBy(export::execute).hasMessageContaining(REASON);
            assertThatThrownBy(() -> other.execute("select 1")).hasMessageContaining("transaction is aborted");
            connection.rollback();
            other.execute("select 1");
        }
    }

    @Test
    void functionOfAMigrationFailsOnlyAtItsCall() throws SQLException {
        run(
                SHARED.getJdbcUrl(),
                "create function save() returns int as $$ begin " + copy() + "; return 1; end $$ language plpgsql");

        assertThatThrownBy(() -> run(SHARED.getJdbcUrl(), "select save()")).hasMessageContaining(REASON);
    }

    @Test
    void psqlAndLinksOfTheTestAreGuardedToo() {
        assertThatThrownBy(() -> SHARED.execInContainer("psql", "-U", "test", "-c", copy()))
                .hasMessageContaining(REASON);
        assertThatThrownBy(() -> run(
                        Sql.link(DropIn.world(), "own", SHARED.getJdbcUrl(), "test", "test")
                                .jdbcUrl(),
                        copy()))
                .hasMessageContaining(REASON);
        assertThatThrownBy(() -> run(Sql.postgres(DropIn.world(), "db").jdbcUrl(), copy()))
                .hasMessageContaining(REASON);
    }

    @Test
    void initScriptIsRefusedWithItsLine() {
        try (PostgreSQLContainer<?> container = new PostgreSQLContainer<>("postgres:14")) {
            container.withCopyToContainer(Transferable.of("select 1;\n" + copy()), "/docker-entrypoint-initdb.d/1.sql");

            assertThatThrownBy(container::start)
                    .rootCause()
                    .hasMessageContainingAll("1.sql, line 2", REASON, "ignore=/docker-entrypoint-initdb.d/1.sql");
        }
    }

    @Test
    void optionsOfTheStartNameNoFile() {
        try (PostgreSQLContainer<?> withWal = new PostgreSQLContainer<>("postgres:14");
                PostgreSQLContainer<?> withLog = new PostgreSQLContainer<>("postgres:14")) {
            withWal.withEnv("POSTGRES_INITDB_ARGS", "--waldir=" + folder.resolve("wal"));
            withLog.withCommand("postgres", "-c", "log_filename=" + file);

            assertThatThrownBy(withWal::start).hasStackTraceContaining("ignore=POSTGRES_INITDB_ARGS");
            assertThatThrownBy(withLog::start).hasStackTraceContaining("ignore=log_filename");
        }
    }

    @Test
    void superuserKeepsItsOtherRights() throws SQLException, IOException {
        for (String sql : new String[] {
            "create extension pg_buffercache",
            "create table orders (item text)",
            "create publication everything for all tables",
            "select pg_create_logical_replication_slot('shop', 'pgoutput')",
            "alter system set work_mem = '5MB'",
            "select lo_export(7, 'picture'), pg_read_file('PG_VERSION')"
        }) {
            run(SHARED.getJdbcUrl(), sql);
        }
        try (Connection connection = connect(SHARED.getJdbcUrl())) {
            assertThat(connection
                            .unwrap(PGConnection.class)
                            .getCopyAPI()
                            .copyIn("copy orders from stdin", new StringReader("coat\n".repeat(100_000))))
                    .isEqualTo(100_000);
        }
    }
}
