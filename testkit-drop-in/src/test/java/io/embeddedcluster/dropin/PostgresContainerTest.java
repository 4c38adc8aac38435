package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.sql.Sql;
import io.embeddedcluster.sql.SqlLink;
import io.embeddedcluster.sql.internal.setup.ContainerDatabase;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.testcontainers.containers.PostgreSQLContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.Transferable;

/** Without Docker, the programs of PostgreSQL come from the class path. */
@Timeout(180)
@Tag("slow")
@Tag("versions")
@SuppressWarnings("deprecation") // Testcontainers 2 has moved the class.
class PostgresContainerTest {
    @BeforeEach
    void requireNoDocker() {
        WithoutDocker.assume();
    }

    private static JdbcTemplate connect(String url, String password) {
        return new JdbcTemplate(new DriverManagerDataSource(url, "test", password));
    }

    @Test
    void loginSettingsScriptsAndFaultsAct(@TempDir Path scripts) throws IOException {
        Files.writeString(scripts.resolve("0.sql"), "create database other");
        try (PostgreSQLContainer<?> container = new PostgreSQLContainer<>("postgres:14-alpine")) {
            container
                    .withDatabaseName("My-Shop")
                    .withCommand("postgres -c work_mem=7MB")
                    .withInitScript("shipments.sql")
                    .withFileSystemBind(scripts.toString(), "/docker-entrypoint-initdb.d")
                    .withCopyToContainer(
                            Transferable.of("\\c other\r\ncreate table stock as select 3 as amount"),
                            "/docker-entrypoint-initdb.d/1.sql")
                    .start();
            String url = container.getJdbcUrl();
            JdbcTemplate sql = connect(url, "test");
            assertThat(sql.queryForObject("show lc_collate", String.class)).isEqualTo("C");
            SqlLink link = Sql.linkOf(DropIn.world());
            link.faults().commit().once().loseAnswer();

            assertThatThrownBy(() -> sql.update("insert into shipments (item) values ('coat')"))
                    .hasMessageContaining("I/O error");
            assertThat(link.rows("select item from shipments").values()).containsExactly("sample", "coat");
            assertThat(ClusterParts.of(ContainerDatabase.all().get(0).member().cluster())
                            .data()
                            .values())
                    .contains(Map.of(new Place(Place.Kind.TABLE, "shipments"), List.of("coat", "sample")));
            assertThat(sql.queryForObject("show work_mem", String.class)).isEqualTo("7MB");
            assertThat(connect(url.replace("My-Shop", "other"), "test")
                            .queryForObject("select amount from stock", Integer.class))
                    .isEqualTo(3);
            assertThatThrownBy(() -> connect(url, "wrong").execute("select 1"))
                    .hasStackTraceContaining("password authentication failed");
        }
    }

    @Test
    void urlOfTestcontainersStartsAServerAndNamesIt() {
        PrintStream console = System.out;
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
        try {
            assertThat(connect("jdbc:tc:postgresql:14:///shop?TC_INITSCRIPT=shipments.sql", "test")
                            .queryForList("select item from shipments", String.class))
                    .containsExactly("sample");
        } finally {
            System.setOut(console);
        }
        assertThat(output.toString(StandardCharsets.UTF_8)).contains("postgres:14 is served as a real PostgreSQL 14");
    }

    @ParameterizedTest
    @ValueSource(classes = {UrlTestCase.class, DeclaredUrlTestCase.class})
    void databaseOfAUrlOutlastsItsConnectionsUntilATestWithFaultsEnds(Class<?> testCase) {
        Build build = Build.of(testCase, Map.of("junit.jupiter.execution.parallel.enabled", "false"));

        assertThat(build.failures).isEmpty();
        assertThat(build.passedCount).isEqualTo(2);
        assertThat(ContainerDatabase.all()).isEmpty();
    }

    static class UrlTestCase {
        private static final String URL = "jdbc:tc:postgresql:14:///kept?TC_INITSCRIPT=shipments.sql";

        @RepeatedTest(2)
        void rowOfALostAnswerStays() throws SQLException {
            try (Connection only = DriverManager.getConnection(URL, "test", "test");
                    Statement statement = only.createStatement()) {
                Sql.linkOf(DropIn.world()).faults().commit().once().loseAnswer();
                assertThatThrownBy(() -> statement.execute("insert into shipments (item) values ('coat')"))
                        .hasMessageContaining("I/O error");
            }

            assertThat(connect(URL, "test").queryForList("select item from shipments", String.class))
                    .containsExactly("sample", "coat");
        }
    }

    @EmbeddedCluster(brokers = 1)
    static class DeclaredUrlTestCase {
        @RepeatedTest(2)
        void rowOfAClosedConnectionStays() {
            connect(UrlTestCase.URL, "test").execute("insert into shipments (item) values ('coat')");

            assertThat(connect(UrlTestCase.URL, "test").queryForList("select item from shipments", String.class))
                    .containsExactly("sample", "coat");
        }
    }

    @Test
    void pausedContainerDoesNotAnswer() {
        try (PostgreSQLContainer<?> container = new PostgreSQLContainer<>("postgres:14")) {
            container.start();
            container
                    .getDockerClient()
                    .pauseContainerCmd(container.getContainerId())
                    .exec();
            assertThatThrownBy(() -> connect(container.getJdbcUrl() + "&loginTimeout=1", "test")
                            .execute("select 1"))
                    .hasStackTraceContaining("timed out");
            container
                    .getDockerClient()
                    .unpauseContainerCmd(container.getContainerId())
                    .exec();
            connect(container.getJdbcUrl(), "test").execute("select 1");
        }
    }

    @Test
    void settingLeavesTheLinkOut() {
        System.setProperty("embeddedcluster.sql.links", "false");
        try (PostgreSQLContainer<?> container = new PostgreSQLContainer<>("postgres:14")) {
            container.start();
            connect(container.getJdbcUrl(), "test").execute("select 1");
            assertThat(ContainerDatabase.all()).isEmpty();
        } finally {
            System.clearProperty("embeddedcluster.sql.links");
        }
    }

    @Test
    void scriptInWindows1252IsRefusedUnlessOnlyItsCommentsShowIt() {
        String script = "-- Jörg's table\ncreate table names (name text); -- größe\ninsert into names values ('--%s');";
        try (PostgreSQLContainer<?> refused = withScript(script.formatted("Jörg"));
                PostgreSQLContainer<?> accepted = withScript(script.formatted("Ann"))) {
            assertThatThrownBy(refused::start)
                    .hasStackTraceContaining("1.sql, line 3: the byte 0xf6 is not valid in UTF-8");
            accepted.start();
            assertThat(connect(accepted.getJdbcUrl(), "test").queryForList("select name from names", String.class))
                    .containsExactly("--Ann");
        }
    }

    private static PostgreSQLContainer<?> withScript(String script) {
        return new PostgreSQLContainer<>("postgres:14")
                .withCopyToContainer(
                        Transferable.of(script.getBytes(StandardCharsets.ISO_8859_1)),
                        "/docker-entrypoint-initdb.d/1.sql");
    }

    @ParameterizedTest
    @CsvSource({
        "postgres, 1.sh, the files [/docker-entrypoint-initdb.d/1.sh]",
        "postgres, 1.sql, syntax error",
        "postgres -c ssl=on, 1.sql, that need no files",
        "postgres -c work_men=1, 1.sql, unrecognized configuration parameter"
    })
    void wrongRecipeIsRefused(String command, String script, String reason) {
        try (PostgreSQLContainer<?> container = new PostgreSQLContainer<>("postgres:14")) {
            container
                    .withCommand(command)
                    .withCopyToContainer(Transferable.of("echo"), "/docker-entrypoint-initdb.d/" + script);
            assertThatThrownBy(container::start).hasStackTraceContaining(reason);
        }
    }

    @Test
    void psqlRunsAndErrorsOfAnAcceptedOlderServerSaySo() throws Throwable {
        Containers.with("embeddedcluster.dropIn.ignore=version:postgres", this::useOlderServer);
    }

    private void useOlderServer() throws Exception {
        try (PostgreSQLContainer<?> container = new PostgreSQLContainer<>("postgres:99")) {
            container
                    .waitingFor(Wait.forSuccessfulCommand("pg_isready -U $POSTGRES_USER || exit 1"))
                    .start();
            container.copyFileToContainer(
                    Transferable.of(
                            "create table stock (item text, amount int);\ninsert into stock values ('a coat', 3);"),
                    "/tmp/stock.sql");
            assertThat(Containers.shell(
                            container, "psql -U test -v ON_ERROR_STOP=1 -f /tmp/stock.sql -c 'select * from stock'"))
                    .isEqualTo(
                            "CREATE TABLE\nINSERT 0 1\n  item  | amount \n--------+--------\n a coat |      3\n(1 row)\n\n");
            assertThat(Containers.shell(container, "psql -U test -tAc 'select * from stock'"))
                    .isEqualTo("a coat|3\n");
            assertThat(container
                            .execInContainer("psql", "-U", "test", "-d", "none", "-c", "")
                            .getExitCode())
                    .isEqualTo(2);
            String hint = "testkit-drop-in serves postgres:99 as PostgreSQL";
            assertThat(container
                            .execInContainer("psql", "-U", "test", "-c", "foresee")
                            .getStderr())
                    .contains("syntax error", hint);
            assertThatThrownBy(() -> connect(container.getJdbcUrl(), "test").execute("select foresee()"))
                    .rootCause()
                    .hasMessageContainingAll("No function matches", hint);
        }
    }
}
