package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.sql.internal.server.PostgresServer;
import io.embeddedcluster.world.World;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.testcontainers.containers.PostgreSQLContainer;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** An unchanged test borrows a row of the developer's own database, and puts it back. An exploration must leave this row as it was. */
@Timeout(900)
@Tag("explores")
@Tag("slow")
@SuppressWarnings("deprecation") // Testcontainers 2 has moved the container.
class ForeignDatabaseTest {

    private static final String PASSWORD = "open-sesame";
    private static final String URL = "developer.database";
    private static final String REDIS = "developer.redis";
    private static final String FILE = "developer.file";
    private static final String SERVERS = "spring.kafka.bootstrap-servers=${spring.embedded.kafka.brokers}";
    private static final String ALL_BUT_DATABASE = "late-,long-,restart-,then,of topic,of group,by client,IDLE";

    private static PostgresServer postgres;
    private static String database;
    private static JdbcTemplate own;

    @BeforeAll
    static void startDatabase() {
        // No worker has started this server.
        postgres = PostgresServer.start(new PostgresServer.Setup("me", PASSWORD, List.of()), List.of());
        database = "jdbc:postgresql://" + postgres.address() + "/postgres";
        System.setProperty(URL, database + "?user=me&password=" + PASSWORD);
        own = new JdbcTemplate(new DriverManagerDataSource(System.getProperty(URL)));
        own.execute("create table stock as select 0 as count; create table visits (step text, id serial)");
    }

    @AfterAll
    static void stopDatabase() {
        postgres.close();
        System.getProperties().keySet().removeAll(Set.of(URL, REDIS, FILE));
    }

    @BeforeEach
    void fillDatabase() {
        own.execute("update stock set count = 4711; delete from visits");
    }

    private static void assertUnharmed() {
        assertThat(own.queryForObject("select count from stock", Integer.class)).isEqualTo(4711);
        assertThat(String.join("", own.queryForList("select step from visits order by id", String.class)))
                .as("each cleanup has ended before the next setup")
                .matches("(<>)+");
    }

    @Test
    @Tag("comparison")
    void runsFollowOneAnotherAndEachCleanupSucceeds() {
        Build build = Build.of(
                StockTestCase.class,
                Map.of(
                        "embeddedcluster.explore",
                        "true",
                        "embeddedcluster.explore.workers",
                        "2",
                        "embeddedcluster.explore.fail",
                        "none",
                        "embeddedcluster.explore.except",
                        ALL_BUT_DATABASE,
                        "embeddedcluster.explore.also",
                        "read-only",
                        "embeddedcluster.explore.seconds",
                        "300"));

        assertUnharmed();
        assertThat(build.summary())
                .contains(
                        "does not restore: the database " + database + ".",
                        "in one worker, with skipped time, because the test uses a database that the testkit has not created",
                        "faults before the test method, because",
                        "read-only",
                        "kill-context-after",
                        "outage")
                .doesNotContain("Empty its tables", "has stopped", PASSWORD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"read-only", "outage", "kill-context-after"})
    void printedFaultEndsBeforeTheCleanupOfAPlainTest(String fault) {
        PrintedTestCase.fault = fault;

        assertThat(Build.of(PrintedTestCase.class, Map.of()).failures).isEmpty();
        assertUnharmed();
    }

    @Test
    @Tag("comparison")
    void eachStoreBesideAContainerIsNamed(@TempDir Path folder) {
        try (RedisCluster redis = RedisCluster.builder()
                .config("appendonly", "yes")
                .singleServer()
                .start()) {
            System.setProperty(REDIS, redis.addresses());
            System.setProperty(FILE, folder.resolve("notes").toString());

            Build build = Build.withSwitch(
                    BesideContainerTestCase.class,
                    ALL_BUT_DATABASE + ",context,outage,close-,read-only,session,request,LOGIN");

            assertUnharmed();
            assertThat(build.summary())
                    .contains("does not restore: the database "
                            + database + ", the server " + redis.addresses()
                            + ", the file " + folder.resolve("notes.mv.db") + ".\n")
                    .as("the container does not cost the other database its faults")
                    .contains("\nUPDATE stock");
        } finally {
            BesideContainerTestCase.CONTAINER.stop();
        }
    }

    @EnableAutoConfiguration
    static class Shop {
        final JdbcTemplate sql;

        Shop(HikariDataSource pool) {
            sql = new JdbcTemplate(pool);
        }

        @Bean
        static HikariDataSource pool(@Value("${" + URL + "}") String url) {
            HikariDataSource pool = new HikariDataSource();
            pool.setJdbcUrl(url);
            return pool;
        }

        @KafkaListener(id = "shop", topics = "orders")
        void sell(String order) {
            sql.update("update stock set count = count - 1");
        }
    }

    @DirtiesContext
    abstract static class Borrowing {
        @Autowired
        Shop shop;

        @Autowired
        KafkaTemplate<String, String> orders;

        private int saved;

        @BeforeEach
        void borrow() {
            shop.sql.update("insert into visits values ('<')");
            saved = count();
            shop.sql.update("update stock set count = 10");
        }

        @AfterEach
        void putBack() {
            shop.sql.update("update stock set count = ?", saved);
            shop.sql.update("insert into visits values ('>')");
        }

        int count() {
            return shop.sql.queryForObject("select count from stock", Integer.class);
        }

        void order() {
            orders.send("orders", "coat").join();
            await().ignoreExceptions().atMost(Duration.ofSeconds(30)).until(() -> count() < 10);
        }
    }

    @SpringBootTest(classes = Shop.class, properties = SERVERS)
    @EmbeddedKafka(topics = "orders", partitions = 1)
    static class StockTestCase extends Borrowing {
        @Test
        void test() {
            order();
        }
    }

    @SpringBootTest(classes = Shop.class)
    @EmbeddedCluster(brokers = 1, topics = @Topic(name = "orders"))
    static class PrintedTestCase extends Borrowing {
        static String fault = "";

        @Test
        void test(World world) {
            var injected = world.faults().at("UPDATE stock").inject(fault);
            orders.send("orders", "coat").join();
            await().atMost(Duration.ofSeconds(30)).until(() -> injected.timesFired() == 1);
        }
    }

    static class BesideContainerTestCase extends StockTestCase {
        static final PostgreSQLContainer<?> CONTAINER = new PostgreSQLContainer<>("postgres:14");

        @DynamicPropertySource
        static void start(DynamicPropertyRegistry properties) {
            CONTAINER.start();
        }

        @BeforeEach
        void useOtherStores() {
            try (Jedis redis = new Jedis(HostAndPort.from(System.getProperty(REDIS)))) {
                redis.incr("visits");
            }
            new JdbcTemplate(new DriverManagerDataSource("jdbc:h2:file:" + System.getProperty(FILE)))
                    .execute("create table if not exists notes (text varchar)");
        }
    }
}
