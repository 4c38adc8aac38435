package io.embeddedcluster.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.support.ExplorationFiles;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.Instance;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

/** A shop with one mistake at a time, and without a mistake. */
@Timeout(300)
@Tag("explores")
@Tag("comparison")
@Isolated
class SqlExplorationTest {

    private static final String ONLY_STATEMENTS = "instance,outage,late,stall,close,START,LOGIN,IDLE,EFFECT,then";

    enum Mistake {
        NONE,
        REPEATS_UNKNOWN_COMMIT,
        SWALLOWS_DEADLOCK,
        KEEPS_READ_ONLY_CONNECTION
    }

    private static String explore(Server server, Mistake mistake, String except) {
        return summary(
                ShopTestCase.class,
                Map.of(
                        "shop.url",
                        server.newDatabase() + "&socketTimeout=" + (server == Server.POSTGRESQL ? "10" : "10000"),
                        "shop.mistake",
                        mistake.name(),
                        "embeddedcluster.explore.also",
                        "read-only",
                        "embeddedcluster.explore.fail",
                        "none",
                        "embeddedcluster.explore.except",
                        except,
                        ExplorationSpec.BEYOND_PLAN,
                        "false"));
    }

    /** The build does not announce these test cases, so a {@link Server} that an earlier test has started would count as outside. */
    private static EngineExecutionResults run(Class<?> testCase, Map<String, String> parameters) {
        return EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(ExplorationFiles.forget(testCase)))
                .configurationParameter("embeddedcluster.explore.outside", "*")
                .configurationParameters(parameters)
                .execute();
    }

    private static String summary(Class<?> testCase, Map<String, String> parameters) {
        Events containers = run(testCase, parameters).containerEvents();
        assertThat(containers.failed().list()).isEmpty();
        return containers.reportingEntryPublished().stream()
                .flatMap(event -> event.getRequiredPayload(ReportEntry.class).getKeyValuePairs().values().stream())
                .collect(Collectors.joining("\n"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            REPEATS_UNKNOWN_COMMIT     | bug: lose-answer | the COMMIT was done, and its answer was lost
            SWALLOWS_DEADLOCK          | : deadlock             | was never stored in orders
            KEEPS_READ_ONLY_CONNECTION | bug: read-only    | a failover made the old connections to db read-only
            """)
    void mistakeIsFound(Mistake mistake, String result, String story) {
        assertThat(explore(Server.POSTGRESQL, mistake, ONLY_STATEMENTS)).contains(result, story);
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB"})
    void correctShopIsNotBlamed(Server server) {
        assertThat(explore(server, Mistake.NONE, "IDLE"))
                .contains(
                        " 0 with a bug, ",
                        "COMMIT after INSERT into orders and UPDATE stock by shop",
                        "The testkit has not created the database behind db")
                .doesNotContain("serialization-failure", "Empty")
                .doesNotContainPattern("passed: .*read-only \\[[^]]*3]");
    }

    @ParameterizedTest
    @CsvSource({"2, 2, true", "1, 2, false", "2, 1, false"})
    void deadlockOnASharedConnectionIsABugOnlyIfTwoThreadsCouldOverlap(int threads, int connections, boolean isBug) {
        String summary = summary(
                TurnsTestCase.class,
                Map.of(
                        "turns.threads",
                        String.valueOf(threads),
                        "turns.connections",
                        String.valueOf(connections),
                        "embeddedcluster.explore.except",
                        ONLY_STATEMENTS + ",lose,session,long,SELECT"));

        assertThat(summary).contains("deadlock", isBug ? " 1 with a bug, " : " 0 with a bug, ");
    }

    /** Threads take turns on the first connection of a pool, and ignore an error. */
    @EmbeddedCluster(brokers = 0, quorum = 1)
    static class TurnsTestCase {
        private int threadCount;
        private int connectionCount;

        @RegisterExtension
        final BeforeEachCallback settings = context -> {
            threadCount = context.getConfigurationParameter("turns.threads", Integer::valueOf)
                    .orElseThrow();
            connectionCount = context.getConfigurationParameter("turns.connections", Integer::valueOf)
                    .orElseThrow();
        };

        @ExploreTest
        void test(World world) throws Exception {
            SqlLink db = Sql.postgres(
                    world, "db", "create table orders (id int)", "create table stock as select 10 as amount");
            Effects<String> accepted = world.effects("accepted");
            List<Client> pool = Stream.generate(() -> new Client(db.jdbcUrl()))
                    .limit(connectionCount)
                    .toList();
            List<ExecutorService> threads = Stream.generate(Executors::newSingleThreadExecutor)
                    .limit(threadCount)
                    .toList();
            try {
                for (int order = 0; order < 2; order++) {
                    accepted.accept(String.valueOf(order));
                    String insert = "insert into orders values (" + order + ")";
                    threads.get(order % threadCount)
                            .submit(() -> pool.getFirst()
                                    .outcomes("begin", insert, "update stock set amount = amount - 1", "COMMIT"))
                            .get(30, TimeUnit.SECONDS);
                }
            } finally {
                threads.forEach(ExecutorService::shutdownNow);
                pool.forEach(Client::close);
            }
            db.rows("select id from orders").check().happenedOnceFor(accepted);
        }
    }

    @Test
    void readOnlyComesOnlyOnRequest() {
        assertThat(summary(
                        ShopTestCase.class,
                        Map.of(
                                "shop.url",
                                Server.POSTGRESQL.newDatabase(),
                                "shop.mistake",
                                Mistake.KEEPS_READ_ONLY_CONNECTION.name(),
                                "embeddedcluster.explore.except",
                                ONLY_STATEMENTS)))
                .contains(" 0 with a bug", "some deployments have, set embeddedcluster.explore.also=", "read-only")
                .doesNotContain("read-only [");
    }

    @Test
    void clockJumpsWhileAFaultHoldsALogin() {
        assertThat(summary(
                        ReconnectingTestCase.class,
                        Map.of("embeddedcluster.explore.except", "lose-,late,close,session,long,LOGIN,IDLE,then")))
                .containsPattern("passed: .*outage-of-answers")
                .doesNotContain("could not skip");
    }

    @EmbeddedCluster(brokers = 0, quorum = 1)
    static class ReconnectingTestCase {
        @ExploreTest
        void test(World world) throws Exception {
            String url = Sql.postgres(world, "db", "create table orders (id int primary key)")
                    .jdbcUrl();

            assertThat(CompletableFuture.supplyAsync(() -> insertPatiently(url)).get(4, TimeUnit.MINUTES))
                    .isTrue();
        }

        private static boolean insertPatiently(String url) {
            Properties timeouts = new Properties();
            timeouts.setProperty("socketTimeout", "10");
            for (int count = 0; count < 200; count++) {
                try (Connection connection = DriverManager.getConnection(url, timeouts);
                        Statement statement = connection.createStatement()) {
                    statement.execute("insert into orders values (1) on conflict do nothing");
                    return true;
                } catch (SQLException unreachable) {
                    LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
                }
            }
            return false;
        }
    }

    @Test
    void missingRowIsShownInRealTimeBecauseTheClockOfTheDatabaseDoesNotJump() {
        Map<String, String> onlyLostRequests =
                Map.of("embeddedcluster.explore.except", ONLY_STATEMENTS + ",answer,deadlock,session,long,SELECT");

        assertThat(run(LosingTestCase.class, onlyLostRequests).testEvents().failed().stream())
                .extracting(event -> event.getTestDescriptor().getDisplayName())
                .containsExactly("lose-request at INSERT into orders, call 1, again");
    }

    @EmbeddedCluster(brokers = 0, quorum = 1)
    static class LosingTestCase {
        @ExploreTest(seconds = 600)
        void test(World world) {
            String url = Sql.postgres(world, "db", "create table orders (id int primary key)")
                    .jdbcUrl();
            CompletableFuture<Boolean> saved = new CompletableFuture<>();
            Thread.ofPlatform().start(() -> {
                try (Client client = new Client(url)) {
                    client.run("insert into orders values (1)");
                    saved.complete(true);
                }
            });

            assertThat(saved).succeedsWithin(Duration.ofSeconds(11));
        }
    }

    @Test
    void manyTablesKeepTheirNames() {
        assertThat(summary(ManyTablesTestCase.class, Map.of())).contains("\nINSERT into a\n", "\nINSERT into g\n");
    }

    @EmbeddedCluster(brokers = 0, quorum = 1)
    static class ManyTablesTestCase {
        @ExploreTest(seconds = 1)
        void test(World world) {
            try (Client client = new Client(Sql.link(world, "db", "jdbc:h2:mem:shop", Server.USER, Server.PASSWORD)
                    .jdbcUrl())) {
                for (String table : List.of("a", "b", "c", "d", "e", "f", "g")) {
                    assertThat(client.outcomes(
                                    "create table " + table + " (id int)", "insert into " + table + " values (1)"))
                            .hasSize(2);
                }
            }
        }
    }

    @Test
    void conditionWithTheClockOfTheDatabaseNeedsRealTime() {
        assertThat(summary(
                        LeaseTestCase.class,
                        Map.of(
                                "embeddedcluster.explore.except",
                                ONLY_STATEMENTS,
                                "embeddedcluster.explore.fail",
                                "none")))
                .contains("in real time, because UPDATE leases reads the clock of the database")
                .doesNotContain("may share", "does not restore");
    }

    @EmbeddedCluster(brokers = 0, quorum = 1)
    static class LeaseTestCase {
        @ExploreTest(seconds = 1)
        void test(World world) {
            try (Client client = new Client(Sql.postgres(world, "db", "create table leases as select now() as due")
                    .jdbcUrl())) {
                assertThat(client.outcomes("update leases set due = null where due < now()"))
                        .hasSize(1);
            }
        }
    }

    @EmbeddedCluster(brokers = 0, quorum = 1)
    static class ShopTestCase {
        private final Queue<String> inbox = new ConcurrentLinkedQueue<>(List.of("coat", "hat", "scarf"));
        private String url;
        private Mistake mistake;

        @RegisterExtension
        final BeforeEachCallback settings = context -> {
            url = context.getConfigurationParameter("shop.url").orElseThrow();
            mistake = context.getConfigurationParameter("shop.mistake", Mistake::valueOf)
                    .orElseThrow();
        };

        @ExploreTest
        void test(World world) {
            try (Client admin = new Client(url)) {
                admin.run("drop table if exists orders, stock");
                admin.run("create table orders (item varchar(9)"
                        + (mistake == Mistake.REPEATS_UNKNOWN_COMMIT ? ")" : " primary key)"));
                admin.run("create table stock as select 10 as amount");
            }
            SqlLink db = Sql.link(world, "db", url, Server.USER, Server.PASSWORD);
            Effects<String> accepted = world.effects("accepted");
            inbox.forEach(accepted);
            world.application("shop", 1, instance -> {
                ExecutorService thread = Executors.newSingleThreadExecutor();
                Future<?> unusedResult = thread.submit(() -> work(instance));
                return thread::shutdownNow;
            });
            world.await().until("the inbox is empty", inbox::isEmpty);
            db.rows("select item from orders").check().happenedOnceFor(accepted);
        }

        private boolean work(Instance instance) throws InterruptedException {
            String linked = instance.properties().getProperty("sql.db.url");
            while (!inbox.isEmpty()) {
                try (Client first = new Client(linked);
                        Client second = new Client(linked)) {
                    for (String order = inbox.peek(); order != null; order = inbox.peek()) {
                        place(inbox.size() % 2 == 0 ? first : second, order);
                        Thread.sleep(500);
                    }
                } catch (Client.Failure failed) {
                    Thread.sleep(500);
                }
            }
            return true;
        }

        private void place(Client client, String order) {
            try {
                client.run("begin");
                client.run("insert into orders values (?)", order);
                sell(client);
                client.run("COMMIT");
                inbox.remove(order);
            } catch (Client.Failure failed) {
                client.run("rollback");
                if (failed.getMessage().contains(" 23")) {
                    inbox.remove(order);
                } else if (mistake != Mistake.KEEPS_READ_ONLY_CONNECTION) {
                    throw failed;
                }
            }
        }

        private void sell(Client client) {
            try {
                client.run("update stock set amount = amount - 1");
            } catch (Client.Failure failed) {
                if (mistake != Mistake.SWALLOWS_DEADLOCK) {
                    throw failed;
                }
            }
        }
    }
}
