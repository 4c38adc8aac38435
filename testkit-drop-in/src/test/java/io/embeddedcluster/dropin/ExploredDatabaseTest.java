package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.sql.SqlLink;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.jdbc.Sql;
import org.springframework.transaction.support.TransactionTemplate;
import org.testcontainers.containers.PostgreSQLContainer;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

/** The switch explores a service with Kafka and a database that outlasts its runs. The tests know nothing of the testkit. */
@Timeout(600)
@Tag("explores")
@Tag("comparison")
@SuppressWarnings("deprecation") // Testcontainers 2 has moved the container.
class ExploredDatabaseTest {
    private static final String ALL_BUT_LOSSES =
            "close-,late-,outage,restart-,stall-,context,read-only,then,of topic,of group,by client,IDLE,LOGIN";
    private static final String SERVERS = "spring.kafka.bootstrap-servers=${spring.embedded.kafka.brokers}";

    @ParameterizedTest
    @ValueSource(classes = {DoublingTestCase.class, InMemoryTestCase.class})
    void repeatedCommitIsFound(Class<?> testCase) {
        Build build = Build.withSwitch(testCase, ALL_BUT_LOSSES);

        assertThat(build.failures)
                .singleElement()
                .asString()
                .contains("the COMMIT was done, and its answer was lost", "at(\"COMMIT after INSERT into shipments\")");
        assertThat(build.summary()).doesNotContain("The cases run", "does not restore", "at SELECT from shipments");
    }

    @Test
    void twinPasses() {
        Build build = Build.withSwitch(TwinTestCase.class, ALL_BUT_LOSSES);

        assertThat(build.failures).isEmpty();
        assertThat(build.summary())
                .containsPattern("passed: .*lose-answer")
                .doesNotContain("The cases run", ", INSERT into shipments was handled", "UPDATE shipments");
    }

    @Test
    void containerOfAClassIsRestoredForAnExplicitLink() {
        Build build = Build.of(DeclaredTestCase.class, Map.of());

        assertThat(build.failures).isEmpty();
        assertThat(build.summary())
                .contains("passed: lose-answer", "so later runs had other data: role test.")
                .doesNotContain("The cases run", "does not restore");
    }

    @Testcontainers
    @EmbeddedCluster(brokers = 1)
    static class DeclaredTestCase {
        @Container
        static final PostgreSQLContainer<?> POSTGRES =
                new PostgreSQLContainer<>("postgres:14").withInitScript("shipments.sql");

        @ExploreTest(except = {"outage", "late", "then"})
        void test(World world) {
            SqlLink db = io.embeddedcluster.sql.Sql.link(world, "db", POSTGRES.getJdbcUrl(), "test", "test");
            assertThat(db.rows("select item from shipments").values()).containsExactly("sample");
            JdbcTemplate sql = new JdbcTemplate(new DriverManagerDataSource(db.jdbcUrl(), "test", "test"));
            await().ignoreExceptions().until(() -> sql.update("update shipments set item = 'coat'") == 1);
            // A copy of the database undoes the first change, and the summary names the second change.
            await().ignoreExceptions()
                    .untilAsserted(() -> sql.execute(
                            "alter table if exists shipments rename to sent; alter role test connection limit 90"));
        }
    }

    @Test
    void databaseOfAUrlKeepsTheDoubledRowWithoutSpring() {
        Build build = Build.withSwitch(UrlTestCase.class, ALL_BUT_LOSSES + ",request,session,SELECT");

        assertThat(build.failures).singleElement().asString().contains("[\"sample\", \"coat\", \"coat\"]");
        assertThat(build.summary())
                .as("a fault in the init script spoils no later run")
                .doesNotContain("runs without faults");
    }

    @EmbeddedKafka(topics = "orders", partitions = 1)
    static class UrlTestCase {
        @Test
        void test(EmbeddedKafkaBroker broker) {
            try (KafkaProducer<String, String> shop = new KafkaProducer<>(
                    Map.of("bootstrap.servers", broker.getBrokersAsString()),
                    new StringSerializer(),
                    new StringSerializer())) {
                shop.send(new ProducerRecord<>("orders", "coat"));
            }
            try (HikariDataSource pool = Shipper.pool("jdbc:tc:postgresql:14:///url?TC_INITSCRIPT=shipments.sql")) {
                pool.setMaximumPoolSize(1);
                JdbcTemplate sql = new JdbcTemplate(pool);
                sql.execute("select 1"); // starts the database before the wait
                await().ignoreExceptions().until(() -> sql.update("insert into shipments (item) values ('coat')") == 1);
                assertThat(sql.queryForList("select item from shipments order by id", String.class))
                        .containsExactly("sample", "coat");
            }
        }
    }

    @Test
    void testWithOnlyADatabaseIsExplored() {
        Build build = Build.withSwitch(OnlyDatabaseTestCase.class, "SELECT,then,long-");

        assertThat(build.failures)
                .as(build.summary())
                .singleElement()
                .asString()
                .contains("INSERT into shipments", "DropIn.world()");
        assertThat(build.summary())
                .containsPattern("passed: .*lose-request")
                .containsPattern("passed: .*outage")
                .doesNotContain("The cases run", "no result");
    }

    @Testcontainers
    static class OnlyDatabaseTestCase {
        @Container
        static final PostgreSQLContainer<?> POSTGRES =
                new PostgreSQLContainer<>("postgres:14").withInitScript("shipments.sql");

        @Test
        void test() {
            JdbcTemplate sql = new JdbcTemplate(new DriverManagerDataSource(POSTGRES.getJdbcUrl(), "test", "test"));
            await().ignoreExceptions().until(() -> sql.update("insert into shipments (item) values ('coat')") == 1);
            assertThat(sql.queryForList("select item from shipments order by id", String.class))
                    .containsExactly("sample", "coat");
        }
    }

    @AfterAll
    static void stopContainers() {
        Stream.of(DoublingTestCase.POSTGRES, TwinTestCase.POSTGRES).forEach(PostgreSQLContainer::stop);
    }

    @EnableAutoConfiguration
    static class Shipper {
        final HikariDataSource pool;
        final String insert;

        Shipper(HikariDataSource pool, @Value("${insert:insert into shipments (item) values (?)}") String insert) {
            this.pool = pool;
            this.insert = insert;
        }

        @Bean
        static HikariDataSource pool(@Value("${url}") String url) {
            HikariDataSource pool = new HikariDataSource();
            pool.setJdbcUrl(url);
            pool.setUsername("test");
            pool.setPassword("test");
            return pool;
        }

        @KafkaListener(id = "shipper", topics = "orders")
        void ship(String order) {
            new TransactionTemplate(new DataSourceTransactionManager(pool))
                    .executeWithoutResult(status -> new JdbcTemplate(pool).update(insert, order));
        }
    }

    @DirtiesContext
    @SpringBootTest(classes = Shipper.class, properties = SERVERS)
    @EmbeddedKafka(topics = "orders", partitions = 1)
    abstract static class Ordering {
        @Autowired
        HikariDataSource pool;

        @Autowired
        KafkaTemplate<String, String> shop;

        @Test
        void eachOrderIsShipped() {
            Supplier<List<String>> items =
                    () -> new JdbcTemplate(pool).queryForList("select item from shipments order by id", String.class);
            assertThat(items.get()).containsExactly("sample");
            new JdbcTemplate(pool).update("update shipments set id = 0");
            Stream.of("coat", "hat").forEach(order -> shop.send("orders", order).join());
            await().atMost(Duration.ofSeconds(30)).until(() -> items.get().contains("hat"));
            assertThat(items.get()).containsExactly("sample", "coat", "hat");
        }
    }

    private static PostgreSQLContainer<?> started() {
        PostgreSQLContainer<?> container = new PostgreSQLContainer<>("postgres:14");
        container.withInitScript("shipments.sql").start();
        return container;
    }

    static class DoublingTestCase extends Ordering {
        static final PostgreSQLContainer<?> POSTGRES = started();

        @DynamicPropertySource
        static void connect(DynamicPropertyRegistry properties) {
            properties.add("url", POSTGRES::getJdbcUrl);
        }
    }

    @TestPropertySource(properties = "insert=insert into shipments (item) select ? except select item from shipments")
    static class TwinTestCase extends Ordering {
        static final PostgreSQLContainer<?> POSTGRES =
                new PostgreSQLContainer<>("postgres:14").withInitScript("shipments.sql");

        @DynamicPropertySource
        static void connect(DynamicPropertyRegistry properties) {
            POSTGRES.start();
            properties.add("url", POSTGRES::getJdbcUrl);
        }
    }

    @Sql("/shipments.sql")
    @TestPropertySource(properties = "url=jdbc:h2:mem:shop;MODE=PostgreSQL;DB_CLOSE_DELAY=-1")
    static class InMemoryTestCase extends Ordering {}
}
