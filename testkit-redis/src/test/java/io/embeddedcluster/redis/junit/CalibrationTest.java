package io.embeddedcluster.redis.junit;

import static io.embeddedcluster.redis.junit.Explorations.failures;
import static io.embeddedcluster.redis.junit.Explorations.isWorker;
import static io.embeddedcluster.redis.junit.Explorations.retrying;
import static io.embeddedcluster.redis.junit.Explorations.run;
import static io.embeddedcluster.redis.junit.Explorations.summary;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.embeddedcluster.internal.jvm.SkippedTime;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.junit.ExploreTest;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.RuntimeMXBean;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** A test that cannot run in the fastest way runs in the next simpler way, and its summary says why. */
@Timeout(300)
@Tag("explores")
@Tag("comparison")
class CalibrationTest {

    private static final String TWO = "embeddedcluster.explore.workers=2";

    private static String summaryOfGreen(Class<?> testCase, String... settings) {
        EngineExecutionResults results = run(testCase, settings);
        assertThat(failures(results)).isEmpty();
        assertThat(summary(results)).contains(" s: 1 passed, ");
        return summary(results);
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    abstract static class Cart {
        @ExploreTest(except = {"close", "late", "outage", "request", "restart", "loading", "then"})
        void test(RedisCluster redis) {
            retrying(redis, client -> client.sadd("cart", "coat"));
        }
    }

    @Test
    void runsThatShareAFileFollowOneAnother() {
        assertThat(summaryOfGreen(LockingTestCase.class, TWO))
                .contains("The cases run in one worker, with skipped time, because two runs fail side by side (")
                .contains("the lock of the file");
    }

    static class LockingTestCase extends Cart {
        private FileChannel file;

        @BeforeEach
        void lock() throws IOException {
            file = FileChannel.open(
                    Path.of("target", "cart.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            assertThat(file.tryLock()).as("the lock of the file").isNotNull();
        }

        @AfterEach
        void unlock() throws IOException {
            file.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"skipped", "real"})
    void runsThatShareAServerNeverOverlapAlthoughTheyWouldPassSideBySide(String time) {
        assumeThat(Runtime.getRuntime().availableProcessors()).isGreaterThan(1);
        try (RedisCluster database = RedisCluster.builder().singleServer().start();
                Jedis client = new Jedis(HostAndPort.from(database.addresses()))) {
            String address = DatabaseTestCase.ADDRESS + "=" + database.addresses();
            String clock = "embeddedcluster.explore.time=" + time;

            String summary = summaryOfGreen(DatabaseTestCase.class, address, clock);

            assertThat(String.join("", client.lrange("visits", 0, -1))).matches("(<>)+");
            assertThat(summary).contains("The cases run in one worker, ");
            if (time.equals("skipped") || OS.LINUX.isCurrentOs()) {
                assertThat(summary)
                        .contains("because the test uses a server in another process")
                        .contains("does not restore: the server " + database.addresses() + ".");
            }
            assertThat(summaryOfGreen(DatabaseTestCase.class, address, clock, TWO))
                    .doesNotContain("The cases run");
        }
    }

    static class DatabaseTestCase extends Cart {
        private static final String ADDRESS = "database.address";

        private Jedis database;

        @RegisterExtension
        private final BeforeEachCallback setup = context -> {
            database = new Jedis(
                    HostAndPort.from(context.getConfigurationParameter(ADDRESS).orElseThrow()));
            database.rpush("visits", "<");
        };

        @AfterEach
        void leave() {
            database.rpush("visits", ">");
            database.close();
        }
    }

    @Test
    void fileThatTheTestReadsAndWritesIsNamedAndAFailedCleanupEndsTheExploration() throws IOException {
        Files.writeString(BorrowingTestCase.FILE, "4711");

        String summary = summary(run(BorrowingTestCase.class, "embeddedcluster.explore.fail=none"));

        assertThat(summary)
                .contains(
                        "does not restore: the file " + BorrowingTestCase.FILE.toAbsolutePath(),
                        "The exploration has stopped, because the cleanup");
        assertThat(Files.readString(BorrowingTestCase.FILE))
                .as("no setup has followed the failed cleanup")
                .isEqualTo("4711+");
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class BorrowingTestCase {
        static final Path FILE = Path.of("target", "stock.txt");

        private String saved = "";
        private int tryCount;

        @BeforeEach
        void borrow() throws IOException {
            saved = Files.readString(FILE);
            Files.writeString(FILE, saved + "+");
        }

        @ExploreTest(except = {"close", "late", "outage", "restart", "loading", "then"})
        void test(RedisCluster redis) {
            retrying(redis, client -> client.sadd("cart", "coat" + ++tryCount));
        }

        @AfterEach
        void putBackUnlessAFaultHasCome() throws IOException {
            assertThat(tryCount).isOne();
            Files.writeString(FILE, saved);
        }
    }

    @Test
    void testThatNoticesSkippedTimeGetsRealTime() {
        assertThat(summaryOfGreen(PunctualTestCase.class, TWO))
                .contains("The cases run in 2 workers, in real time, because the test fails with skipped time (");
    }

    /** It stands for a test that compares its clock with the clock of a database. */
    static class PunctualTestCase extends Cart {
        @BeforeEach
        void compareClocks() throws InterruptedException {
            if (SkippedTime.isOn()) {
                Thread.sleep(Duration.ofMinutes(10).toMillis());
            }
            RuntimeMXBean jvm = ManagementFactory.getRuntimeMXBean();
            assertThat(System.currentTimeMillis() - jvm.getStartTime() - jvm.getUptime())
                    .isLessThan(Duration.ofMinutes(5).toMillis());
        }
    }

    @Test
    void testThatFailsInEachWorkerRunsInItsOwnJvm() {
        assertThat(summaryOfGreen(HomeboundTestCase.class, "embeddedcluster.explore.workers=1"))
                .contains("The cases run one at a time, in real time, because the test fails in a worker (");
    }

    static class HomeboundTestCase extends Cart {
        @BeforeEach
        void needsItsJvm() {
            assertThat(isWorker()).isFalse();
        }
    }
}
