package io.embeddedcluster.redis.junit;

import static io.embeddedcluster.redis.junit.Explorations.WITHOUT_WORKERS;
import static io.embeddedcluster.redis.junit.Explorations.retrying;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.jvm.ChildJvm;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** The developer's payment service runs before the build, and counts its calls. A repeat of a test reaches it only if the user names it. */
@Timeout(300)
@Tag("explores")
@Tag("slow")
class OutsideServerTest {

    private static final String ADDRESS = "payments.address";
    private static final String ALONE = "embeddedcluster.explore.workers=1";

    private final RedisCluster payments = RedisCluster.builder().singleServer().start();
    private final String line = "embeddedcluster.explore.outside=" + payments.addresses();

    @TempDir
    private Path folder;

    @AfterEach
    void stopService() {
        payments.close();
    }

    private ChildBuild explore(Class<?> testCase, String... settings) throws IOException, InterruptedException {
        Stream<String> usual = Stream.of(
                ADDRESS + "=" + payments.addresses(),
                "embeddedcluster.explore=true",
                "embeddedcluster.explore.except=close,late,outage,request,restart,loading,then");
        return ChildBuild.of(
                folder,
                testCase,
                Stream.concat(usual, Stream.of(settings)).map("-D"::concat).toArray(String[]::new));
    }

    private long callCount() {
        try (Jedis client = new Jedis(HostAndPort.from(payments.addresses()))) {
            return client.incrBy("calls", 0);
        }
    }

    private static void pay(String address) {
        try (Jedis service = new Jedis(HostAndPort.from(address))) {
            service.incr("calls");
        }
    }

    /** {@return how many tries the application has needed} */
    private static int fillCart(RedisCluster redis) {
        AtomicInteger tryCount = new AtomicInteger();
        retrying(redis, client -> {
            tryCount.incrementAndGet();
            client.sadd("cart", "coat");
        });
        return tryCount.get();
    }

    private void assertRefused(ChildBuild build, long ordinaryCount) {
        assertThat(callCount()).as(build.output()).isEqualTo(ordinaryCount);
        assertThat(build.output())
                .containsPattern("FAILED .* has tried to reach " + payments.addresses() + ", .* Add -D" + line + " if")
                .doesNotContain("  Fault  ");
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class PayingTestCase {
        @Test
        void test(RedisCluster redis) {
            fillCart(redis);
            pay(System.getProperty(ADDRESS));
        }
    }

    @Test
    void onlyTheOrdinaryRunReachesTheServer() throws Exception {
        assertRefused(explore(PayingTestCase.class), 1);
    }

    @Tag("comparison")
    @ParameterizedTest
    @ValueSource(strings = {WITHOUT_WORKERS, "embeddedcluster.explore.time=real"})
    void eachWayHasTheGuard(String way) throws Exception {
        assertRefused(explore(PayingTestCase.class, way), 1);
    }

    @Test
    @Tag("comparison")
    void namedServerGetsEachRepeat() throws Exception {
        ChildBuild build = explore(PayingTestCase.class, line.replace("127.0.0.1", "localhost"));

        assertThat(build.isGreen()).as(build.output()).isTrue();
        assertThat(build.output()).contains(" s: 1 passed, ");
        assertThat(callCount()).isGreaterThan(3);
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class LinkedTestCase {
        @Test
        void test(World world, RedisCluster redis) {
            fillCart(redis);
            pay(world.link("payments", System.getProperty(ADDRESS)).address());
        }
    }

    @Test
    @Tag("comparison")
    void linkIsNoWayAroundTheGuard() throws Exception {
        assertRefused(explore(LinkedTestCase.class, ALONE), 1);
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class RefundingTestCase {
        @Test
        void test(RedisCluster redis) throws IOException {
            InetAddress loopback = InetAddress.getLoopbackAddress();
            try (ServerSocket stub = new ServerSocket(0, 1, loopback);
                    Socket client = new Socket(loopback, stub.getLocalPort())) {
                client.getOutputStream().write(1);
            }
            if (fillCart(redis) > 1) {
                pay(System.getProperty(ADDRESS));
            }
        }
    }

    @Test
    void errorPathReachesTheStubOfTheTestButNotTheServer() throws Exception {
        ChildBuild build = explore(RefundingTestCase.class, ALONE);

        assertRefused(build, 0);
        assertThat(build.output()).contains("stopped, because the run \"lose-answer at ");
    }

    /** With its {@code @AfterAll} method, this class has all its runs in its own JVM. */
    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class ConnectedTestCase {
        private static Jedis service;

        @BeforeAll
        static void connect() {
            service = new Jedis(HostAndPort.from(System.getProperty(ADDRESS)));
            service.incr("calls");
        }

        @ExploreTest
        void test(RedisCluster redis) {
            fillCart(redis);
            service.incr("calls");
        }

        @AfterAll
        static void forget() {
            service = null;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void connectionFromBeforeTheRepeatsGetsNoFurtherByte(boolean isParallel) throws Exception {
        assertRefused(
                explore(
                        ConnectedTestCase.class,
                        "embeddedcluster.explore=false",
                        "junit.jupiter.execution.parallel.enabled=" + isParallel),
                1);
    }

    /** An application in another process. */
    static final class Payer {
        private Payer() {}

        public static void main(String[] arguments) throws IOException {
            try (Jedis service = new Jedis(HostAndPort.from(arguments[0]))) {
                System.out.println(service.incr("calls"));
                System.in.readAllBytes();
            }
        }
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class ProcessTestCase {
        private Process payer;

        @Test
        void test(RedisCluster redis) throws IOException {
            fillCart(redis);
            payer = ChildJvm.builder(List.of(
                            "-cp",
                            System.getProperty("java.class.path"),
                            Payer.class.getName(),
                            System.getProperty(ADDRESS)))
                    .start();
            assertThat(payer.inputReader().lines().anyMatch(line -> line.matches("\\d+")))
                    .isTrue();
        }

        @AfterEach
        void endPayer() {
            payer.destroyForcibly();
        }
    }

    @Test
    @Tag("comparison")
    @EnabledOnOs(OS.LINUX)
    void childProcessEndsTheExplorationAfterOneRepeat() throws Exception {
        assertRefused(explore(ProcessTestCase.class, ALONE), 2);
    }

    static class UntidyTestCase extends PayingTestCase {
        private int tryCount;

        @Test
        @Override
        void test(RedisCluster redis) {
            pay(System.getProperty(ADDRESS));
            tryCount = fillCart(redis);
        }

        @AfterEach
        void cleanUpUnlessAFaultHasCome() {
            assertThat(tryCount).isOne();
        }
    }

    @Test
    @Tag("comparison")
    void failedCleanupOnANamedServerFailsTheBuild() throws Exception {
        assertThat(explore(UntidyTestCase.class, line, "embeddedcluster.explore.fail=none")
                        .output())
                .containsPattern("FAILED .*stopped, because the cleanup of the test may not have finished");
    }
}
