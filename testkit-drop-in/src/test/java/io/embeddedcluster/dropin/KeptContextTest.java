package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.embeddedcluster.internal.junit.KeyValues;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.junit.ExploreTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.KafkaTemplate;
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

/** A worker keeps a Spring context only if this changes no result. */
@Timeout(600)
@Tag("explores")
@Tag("comparison")
@SuppressWarnings("deprecation") // Testcontainers 2 has moved the container.
class KeptContextTest {

    private static final String ALL_BUT_LOSSES =
            "close-,late-,outage,restart-,stall-,context,then,session,of topic,of group,by client,IDLE,LOGIN";
    private static final String NEW_CONTEXT = "Each case needs a new application context, because ";
    private static final Path STARTS = Path.of("target", "context-starts.txt");

    private static String explore(Class<?> testCase, String... more) throws IOException {
        Files.deleteIfExists(STARTS);
        Map<String, String> settings = new HashMap<>(KeyValues.parse("settings", more));
        settings.putAll(Map.of(
                "embeddedcluster.explore",
                "true",
                "embeddedcluster.explore.except",
                ALL_BUT_LOSSES,
                "embeddedcluster.explore.seconds",
                "300",
                "embeddedcluster.explore.workers",
                "1",
                "embeddedcluster.explore.fail",
                "none",
                "embeddedcluster.seed",
                "1"));
        Build build = Build.of(testCase, settings);
        assertThat(build.failures).isEmpty();
        return build.summary();
    }

    private static String counts(String summary) {
        return summary.lines().limit(2).collect(Collectors.joining("\n")).replaceAll(" in \\d+ s", "");
    }

    @ParameterizedTest
    @ValueSource(classes = {InMemoryTestCase.class, ContainerTestCase.class, DeclaredTestCase.class})
    void oldRowsAndRecordsChangeNoResult(Class<?> testCase) throws IOException {
        String fresh = explore(testCase, "embeddedcluster.explore.context=fresh");
        long freshStarts = Files.size(STARTS);

        String kept = explore(testCase);

        assertThat(counts(kept)).isEqualTo(counts(fresh)).contains(" 6 passed");
        assertThat(kept).doesNotContain(NEW_CONTEXT);
        assertThat(Files.size(STARTS)).isEqualTo(freshStarts - 5);
    }

    @Test
    void wrongServiceIsFoundWithItsLine() throws IOException {
        assertThat(explore(DoublingTestCase.class))
                .contains("DOUBLED  Table shipments has \"hat\" twice")
                .containsPattern("  Line   .*Shipper.ship\\(KeptContextTest.java:\\d+\\) made the call")
                .doesNotContain(NEW_CONTEXT);
    }

    static Stream<Arguments> statefulTests() {
        return Stream.of(
                Arguments.of(SeenIdsTestCase.class, "the field Shipper.seen can carry state"),
                Arguments.of(BreakerTestCase.class, "the field Shipper.failureCount can carry state"),
                Arguments.of(
                        CacheTestCase.class, "the application does less work in a used context (SELECT from shipments"),
                Arguments.of(OnceTestCase.class, "the test fails in a used context"),
                Arguments.of(UnlinkedTestCase.class, "a database has no link"),
                Arguments.of(DirtyTestCase.class, "the test or a fault closes the context"));
    }

    @ParameterizedTest
    @MethodSource("statefulTests")
    void stateOfABeanCostsTheContext(Class<?> testCase, String reason) throws IOException {
        assertThat(explore(testCase)).contains(NEW_CONTEXT + reason, " 0 with a bug, 0 not judged");
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                DoublingSeenIdsTestCase.class,
                DoublingBreakerTestCase.class,
                DoublingCacheTestCase.class,
                DoublingOnceTestCase.class
            })
    void stateOfABeanHidesNoBug(Class<?> testCase) throws IOException {
        String fresh = explore(testCase, "embeddedcluster.explore.context=fresh");

        String kept = explore(testCase);

        assertThat(List.of(fresh, kept))
                .allSatisfy(summary -> assertThat(summary).contains("DOUBLED  Table shipments has \"hat\" twice"));
        assertThat(counts(kept)).isEqualTo(counts(fresh));
    }

    @Test
    void failureThatDoesNotComeAgainIsNoPass() throws IOException {
        assertThat(explore(RareTestCase.class))
                .contains(" 0 with a bug", "not judged: failed, but further runs did not confirm it")
                .doesNotContain(NEW_CONTEXT);
    }

    @Test
    void largerTransactionsAreTheSameWork() throws IOException {
        assertThat(explore(BatchingTestCase.class)).contains(" 0 with a bug").doesNotContain(NEW_CONTEXT);
    }

    @EnableAutoConfiguration
    static class Shipper {
        final Set<String> seen = ConcurrentHashMap.newKeySet();
        final AtomicInteger failureCount = new AtomicInteger();
        final ConcurrentMapCache cache = new ConcurrentMapCache("stock");

        /** The testkit cannot read this object of a library. */
        final ConcurrentMapCache runs = new ConcurrentMapCache("runs");

        final JdbcTemplate database;
        final TransactionTemplate transactions;
        final KafkaTemplate<String, String> kafka;
        final String kind;
        final boolean doubles;

        Shipper(
                HikariDataSource pool,
                KafkaTemplate<String, String> kafka,
                @Value("${kind:plain}") String kind,
                @Value("${doubles:false}") boolean doubles)
                throws IOException {
            this.database = new JdbcTemplate(pool);
            this.transactions = new TransactionTemplate(new DataSourceTransactionManager(pool));
            this.kafka = kafka;
            this.kind = kind;
            this.doubles = doubles;
            Files.writeString(STARTS, ".", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }

        @Bean
        @Primary
        static HikariDataSource pool(@Value("${url:jdbc:h2:mem:kept;MODE=PostgreSQL}") String url) {
            return ExploredDatabaseTest.Shipper.pool(url);
        }

        @KafkaListener(id = "shipper", topics = "orders")
        void ship(String order) {
            if (seen.contains(order) || failureCount.get() > 10) {
                return;
            }
            if (kind.equals("cache")) {
                cache.get(order, () -> database.queryForList("select item from shipments"));
            }
            try {
                database.update(
                        "insert into shipments (item) select cast(? as varchar)"
                                + (doubles ? "" : " except select item from shipments"),
                        order);
            } catch (RuntimeException failure) {
                failureCount.addAndGet(kind.equals("breaker") ? 1 : 0);
                throw failure;
            }
            if (kind.equals("batching")) {
                updateTwice(order, isUsed() ? 1 : 2);
            }
            kafka.send("shipped", order).join();
            if (kind.equals("seen")) {
                seen.add(order);
            }
        }

        boolean isUsed() {
            return runs.getNativeCache().size() > 1;
        }

        /** A warm application often needs fewer transactions for the same writes. */
        private void updateTwice(String order, int transactionCount) {
            for (int count = 0; count < transactionCount; count++) {
                transactions.executeWithoutResult(status -> Collections.nCopies(2 / transactionCount, order)
                        .forEach(item -> database.update("update shipments set item = item where item = ?", item)));
            }
        }
    }

    @SpringBootTest(classes = Shipper.class, properties = "spring.kafka.consumer.auto-offset-reset=earliest")
    @Sql("/shipments.sql")
    abstract static class Ordering {
        static final List<String> ORDERS = List.of("coat", "hat", "scarf");

        @Autowired
        Shipper shipper;

        @Autowired
        ConsumerFactory<String, String> consumers;

        void order() {
            shipper.runs.put(new Object(), "begun");
            ORDERS.forEach(order -> shipper.kafka.send("orders", order).join());
            List<String> shipped = new ArrayList<>();
            try (Consumer<String, String> reader = consumers.createConsumer()) {
                reader.assign(List.of(new TopicPartition("shipped", 0)));
                await().atMost(Duration.ofSeconds(30)).until(() -> {
                    reader.poll(Duration.ofMillis(50)).forEach(record -> shipped.add(record.value()));
                    return shipped.contains("scarf");
                });
            }
            assertThat(shipped).isEqualTo(ORDERS);
            if (shipper.doubles || !shipper.kind.equals("cache")) {
                assertThat(shipper.database.queryForList("select item from shipments", String.class))
                        .containsOnlyOnceElementsOf(ORDERS);
            }
        }
    }

    @EmbeddedCluster(topics = {@Topic(name = "orders"), @Topic(name = "shipped")})
    static class DeclaredTestCase extends Ordering {
        @ExploreTest
        void test() {
            order();
        }
    }

    @EmbeddedKafka(
            topics = {"orders", "shipped"},
            partitions = 1,
            bootstrapServersProperty = "spring.kafka.bootstrap-servers")
    static class InMemoryTestCase extends Ordering {
        @Test
        void test() {
            order();
        }
    }

    @Testcontainers
    static class ContainerTestCase extends InMemoryTestCase {
        @Container
        static final PostgreSQLContainer<?> POSTGRES = new PostgreSQLContainer<>("postgres:14");

        @DynamicPropertySource
        static void connect(DynamicPropertyRegistry properties) {
            properties.add("url", POSTGRES::getJdbcUrl);
        }
    }

    @TestPropertySource(properties = "doubles=true")
    static class DoublingTestCase extends InMemoryTestCase {}

    @TestPropertySource(properties = "kind=seen")
    static class SeenIdsTestCase extends InMemoryTestCase {}

    @TestPropertySource(properties = "kind=breaker")
    static class BreakerTestCase extends InMemoryTestCase {}

    @TestPropertySource(properties = "kind=cache")
    static class CacheTestCase extends InMemoryTestCase {}

    @TestPropertySource(properties = "kind=batching")
    static class BatchingTestCase extends InMemoryTestCase {}

    /** Only its first run in a context can pass. */
    static class OnceTestCase extends CacheTestCase {
        @BeforeEach
        void beginWithAnEmptyCache() {
            assertThat(shipper.cache.getNativeCache()).isEmpty();
        }
    }

    @TestPropertySource(properties = "doubles=true")
    static class DoublingSeenIdsTestCase extends SeenIdsTestCase {}

    @TestPropertySource(properties = "doubles=true")
    static class DoublingBreakerTestCase extends BreakerTestCase {}

    @TestPropertySource(properties = "doubles=true")
    static class DoublingCacheTestCase extends CacheTestCase {}

    @TestPropertySource(properties = "doubles=true")
    static class DoublingOnceTestCase extends OnceTestCase {}

    /** Stands for a race that shows the bug in a used context, and then hides the bug in a new context. */
    static class RareTestCase extends DoublingTestCase {
        @Override
        void order() {
            try {
                super.order();
            } catch (AssertionError doubled) {
                if (shipper.isUsed()) {
                    throw doubled;
                }
            }
        }
    }

    @Import(Archive.class)
    static class UnlinkedTestCase extends InMemoryTestCase {}

    static class Archive {
        /** A database without a name gets no link. */
        @Bean
        static DriverManagerDataSource archive() {
            return new DriverManagerDataSource("jdbc:h2:mem:");
        }
    }

    @DirtiesContext
    static class DirtyTestCase extends InMemoryTestCase {}
}
