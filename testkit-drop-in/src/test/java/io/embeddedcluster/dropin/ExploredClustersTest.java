package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.junit.ExploreTest;
import io.quarkus.test.junit.QuarkusTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.utility.DockerImageName;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.XReadGroupParams;

/** The switch explores each cluster that a test uses. A builder or a container can start the cluster, for one test or for many. */
@Timeout(300)
@Tag("explores")
@Tag("comparison")
class ExploredClustersTest {
    private static final String OTHER_FAULTS = "GET,DEL,lose-data,close-,late-,outage,restart-,loading,then";

    private static GenericContainer<?> redis() {
        return new GenericContainer<>("redis:7").withExposedPorts(6379);
    }

    private static String address(GenericContainer<?> redis) {
        return redis.getHost() + ":" + redis.getMappedPort(6379);
    }

    private static <T> T retrying(String address, Function<Jedis, T> call) {
        try (Jedis client = new Jedis(HostAndPort.from(address))) {
            return call.apply(client);
        } catch (JedisConnectionException lost) {
            try (Jedis client = new Jedis(HostAndPort.from(address))) {
                return call.apply(client);
            }
        }
    }

    /** Counts twice if the answer is lost. */
    private static void counts(String address) {
        long count = retrying(address, client -> client.incr("count"));
        assertThat(count).isOne();
    }

    @ParameterizedTest
    @ValueSource(
            classes = {FieldTestCase.class, SingletonTestCase.class, FilledSingletonTestCase.class, MethodTestCase.class
            })
    void bugIsFoundBehindAContainer(Class<?> testCase) {
        requireFind(Build.withSwitch(testCase, OTHER_FAULTS), "DropIn.world()");
    }

    @Test
    void findAsksForTheFileOfRedisOnlyAfterARestart() {
        String setting = "ignore=appendonly";

        assertThat(Build.withSwitch(MethodTestCase.class, OTHER_FAULTS).failures)
                .singleElement()
                .asString()
                .doesNotContain(setting);
        assertThat(Build.withSwitch(PatientTestCase.class, "lose-,close-,late-,outage,before,loading,then,IDLE")
                        .failures)
                .singleElement()
                .asString()
                .contains(setting);
    }

    static class PatientTestCase {
        @Test
        void test() {
            try (GenericContainer<?> redis = redis()) {
                redis.start();
                assertThat(incrementPatiently(address(redis))).isOne();
            }
        }

        private static long incrementPatiently(String address) {
            try (Jedis client = new Jedis(HostAndPort.from(address))) {
                return client.incr("count");
            } catch (JedisException down) {
                LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
                return incrementPatiently(address);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {BuilderTestCase.class, StaticBuilderTestCase.class})
    void bugIsFoundBehindABuilder(Class<?> testCase) {
        requireFind(Build.withSwitch(testCase, OTHER_FAULTS), "World world = ");
    }

    @Test
    void exploreTestNeedsNoAnnotationOfACluster() {
        requireFind(
                Build.of(AnnotatedTestCase.class, Map.of("embeddedcluster.explore.except", OTHER_FAULTS)),
                "DropIn.world()");
    }

    @Test
    void quarkusTestIsExploredWhenItsApplicationHasEnded() {
        requireFind(Build.withSwitch(QuarkusTestCase.class, OTHER_FAULTS), "World world = ");
    }

    private static void requireFind(Build build, String world) {
        assertThat(build.failures)
                .as(build.summary())
                .singleElement()
                .satisfies(failure -> assertThat(failure)
                        .hasStackTraceContaining(world)
                        .hasStackTraceContaining(
                                "world.faults().at(\"INCR of key count\").onCall(1).inject(\"lose-answer\");"));
        assertThat(build.summary()).contains("passed: lose-request [1]");
    }

    @Test
    void parallelTestsAreExploredAfterTheLastTest() {
        Build build = Build.of(
                ParallelTestCase.class,
                Map.of(
                        "embeddedcluster.explore",
                        "true",
                        "embeddedcluster.explore.except",
                        OTHER_FAULTS,
                        "junit.jupiter.execution.parallel.enabled",
                        "true",
                        "junit.jupiter.execution.parallel.mode.default",
                        "concurrent"));

        requireFind(build, "DropIn.world()");
        assertThat(build.summaries).hasSize(1);
    }

    @Test
    void workerGetsTheFixedPortOfASingleton() throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            System.setProperty(FixedPortTestCase.PORT, Integer.toString(free.getLocalPort()));
        }
        try (GenericContainer<?> redis = FixedPortTestCase.REDIS;
                GenericContainer<?> ofOtherTest = redis();
                Jedis ofLaterTest = new Jedis(HostAndPort.from(address(redis)))) {
            ofLaterTest.ping();
            ofOtherTest.start();
            Build build = Build.withSwitch(FixedPortTestCase.class, OTHER_FAULTS);

            requireFind(build, "DropIn.world()");
            assertThat(build.summary()).contains("in one worker, with skipped time");
            assertThat(ofLaterTest.get("count"))
                    .isEqualTo("1")
                    .isEqualTo(retrying(address(redis), client -> client.get("count")));
        }
    }

    @Test
    void eachRunHasItsOwnTemporaryFolder() throws IOException {
        System.setProperty(TemporaryFileTestCase.NAME, UUID.randomUUID().toString());
        try {
            Build build = Build.withSwitch(TemporaryFileTestCase.class, OTHER_FAULTS);

            requireFind(build, "DropIn.world()");
            assertThat(build.summary()).doesNotContain("The cases run");
        } finally {
            Files.deleteIfExists(TemporaryFileTestCase.file());
        }
    }

    @Test
    void workOfTheSetUpGetsTheFaultsIfTheTestOnlyWaits() {
        Build build = Build.withSwitch(ElectionTestCase.class, OTHER_FAULTS);

        assertThat(build.failures)
                .as(build.summary())
                .singleElement()
                .asString()
                .contains("Just after HSETNX of key leader");
        assertThat(build.summary()).contains("passed: lose-request [1]");
    }

    @Test
    void brokerWithItsZooKeeperInAnotherContainerIsExplored() {
        WithoutDocker.assume();
        Build build = Build.withSwitch(
                ExternalZooKeeperTestCase.class, "lose-,close-,outage,restart-,refuse-,member,session,then");

        assertThat(build.failures).as(build.summary()).isEmpty();
        assertThat(build.summary()).containsPattern("passed: .*late-answer");
    }

    @Test
    void lossOfTheLastReplicaIsNotBlamedOnTheApplication() {
        Build build =
                Build.withSwitch(OneRecordTestCase.class, "answer,request,leader,close-,outage,restart-,refuse-,then");
        assertThat(build.failures).as(build.summary()).isEmpty();
        assertThat(build.summary())
                .containsPattern("passed: .*lose-last-replica")
                .contains("3 brokers stand for the one broker of the test, and sync each record.");
    }

    @Test
    void brokersThatTheTestHasChosenAreNoMoreDurable() {
        Build build = Build.withSwitch(
                ThreeBrokersTestCase.class, "answer,request,leader,close-,outage,restart-,refuse-,then");

        assertThat(build.summary()).contains("bug: lose-last-replica").doesNotContain("sync each record");
    }

    @EmbeddedKafka(count = 3, topics = "orders", partitions = 1, brokerProperties = "min.insync.replicas=1")
    static class ThreeBrokersTestCase {
        @Test
        void test(EmbeddedKafkaBroker kafka) throws Exception {
            OneRecordTestCase.storeOrder(kafka, kafka.getBrokersAsString());
        }
    }

    @Test
    void redisWithoutPersistenceComesBackEmpty() {
        Build build =
                Build.withSwitch(GroupTestCase.class, "XGROUP,answer,request,close-,late,outage,restart-,loading,then");

        assertThat(build.summary())
                .contains("The testkit has added one, so that a restart keeps the input of the test.")
                .contains("bug: lose-data")
                .doesNotContain("also=lose-data");
    }

    /** Creates its group only once, and so never works again on an empty server. */
    @Testcontainers
    static class GroupTestCase {
        @Container
        final GenericContainer<?> redis = redis();

        @Test
        void test() throws InterruptedException {
            retrying(address(redis), client -> client.xgroupCreate("jobs", "workers", new StreamEntryID(), true));
            CountDownLatch done = new CountDownLatch(1);
            ScheduledExecutorService application = Executors.newSingleThreadScheduledExecutor();
            try {
                application.execute(() -> work(application, done));
                assertThat(done.await(2, TimeUnit.SECONDS)).isTrue();
            } finally {
                application.shutdownNow();
            }
        }

        private void work(ScheduledExecutorService application, CountDownLatch done) {
            try (Jedis client = new Jedis(HostAndPort.from(address(redis)))) {
                client.xadd("jobs", StreamEntryID.NEW_ENTRY, Map.of("order", "coat"));
                client.xreadGroup(
                        "workers",
                        "me",
                        new XReadGroupParams(),
                        Map.of("jobs", StreamEntryID.XREADGROUP_UNDELIVERED_ENTRY));
                done.countDown();
            } catch (JedisException failure) {
                application.schedule(() -> work(application, done), 200, TimeUnit.MILLISECONDS);
            }
        }
    }

    @Testcontainers
    @SuppressWarnings("deprecation") // Each release of Testcontainers has this class.
    static class OneRecordTestCase {
        @Container
        final org.testcontainers.containers.KafkaContainer kafka =
                new org.testcontainers.containers.KafkaContainer(DockerImageName.parse("confluentinc/cp-kafka:7.4.0"));

        @Test
        void test() throws Exception {
            storeOrder(kafka, kafka.getBootstrapServers());
        }

        static void storeOrder(Object kafka, String servers) throws Exception {
            try (KafkaProducer<String, String> shop = new KafkaProducer<>(
                    Map.of("bootstrap.servers", servers), new StringSerializer(), new StringSerializer())) {
                shop.send(new ProducerRecord<>("orders", "a coat")).get();
            }
            Thread.sleep(5_000); // The fault goes on after the answer. A worker skips this time.
            Cluster cluster = DropIn.clusterOf(kafka);
            cluster.await()
                    .until(
                            "the order is stored",
                            () -> !cluster.records("orders").isEmpty());
        }
    }

    @Testcontainers
    @SuppressWarnings("deprecation") // Only this class of Testcontainers knows ZooKeeper.
    static class ExternalZooKeeperTestCase {
        private static final Network NETWORK = Network.newNetwork();

        @Container
        static final GenericContainer<?> ZOOKEEPER = new GenericContainer<>("confluentinc/cp-zookeeper:7.4.0")
                .withNetwork(NETWORK)
                .withNetworkAliases("zookeeper")
                .withEnv("ZOOKEEPER_CLIENT_PORT", "2181");

        @Container
        static final org.testcontainers.containers.KafkaContainer KAFKA =
                new org.testcontainers.containers.KafkaContainer(DockerImageName.parse("confluentinc/cp-kafka:7.4.0"))
                        .withNetwork(NETWORK)
                        .withExternalZookeeper("zookeeper:2181")
                        .dependsOn(ZOOKEEPER);

        @Test
        void test() throws Exception {
            Orders.requireServed(KAFKA, KAFKA.getBootstrapServers());
        }
    }

    @Testcontainers
    static class FieldTestCase {
        @Container
        final GenericContainer<?> redis = redis();

        @Test
        void test() {
            counts(address(redis));
        }
    }

    /** Passes only on new servers. */
    static class SingletonTestCase {
        static final GenericContainer<?> REDIS = redis();

        static {
            REDIS.start();
        }

        @Test
        void test() {
            counts(address(REDIS));
        }
    }

    /** Passes only on the first servers. */
    static class FilledSingletonTestCase {
        static final GenericContainer<?> REDIS = redis();

        static {
            REDIS.start();
            retrying(address(REDIS), client -> client.set("shop", "open"));
        }

        @BeforeEach
        void reset() {
            assertThat(ExploredClustersTest.<String>retrying(address(REDIS), client -> client.get("shop")))
                    .isEqualTo("open");
            retrying(address(REDIS), client -> client.del("count"));
        }

        @Test
        void test() {
            counts(address(REDIS));
        }
    }

    static class MethodTestCase {
        @Test
        void test() {
            try (GenericContainer<?> redis = redis()) {
                redis.start();
                counts(address(redis));
            }
        }
    }

    @Testcontainers
    static class AnnotatedTestCase {
        @Container
        static final GenericContainer<?> REDIS = redis();

        @ExploreTest
        void test() {
            counts(address(REDIS));
        }
    }

    static class BuilderTestCase {
        @Test
        void test() {
            try (RedisCluster redis = RedisCluster.builder()
                    .config("appendonly", "yes")
                    .singleServer()
                    .start()) {
                counts(redis.addresses());
            }
        }
    }

    @QuarkusTest
    static class QuarkusTestCase extends BuilderTestCase {}

    static class StaticBuilderTestCase {
        static final RedisCluster REDIS = RedisCluster.builder()
                .config("appendonly", "yes")
                .singleServer()
                .start();

        @Test
        void test() {
            retrying(REDIS.addresses(), client -> client.del("count"));
            counts(REDIS.addresses());
        }
    }

    static class ParallelTestCase extends MethodTestCase {
        @Test
        void usesNoCluster() throws InterruptedException {
            Thread.sleep(3_000);
        }
    }

    static class FixedPortTestCase {
        static final String PORT = "port.of.singleton";
        static final GenericContainer<?> REDIS = redis();

        static {
            REDIS.setPortBindings(List.of(System.getProperty(PORT) + ":6379"));
            REDIS.start();
        }

        @Test
        void test() {
            counts("localhost:" + System.getProperty(PORT));
        }
    }

    static class TemporaryFileTestCase extends FieldTestCase {
        static final String NAME = "name.of.store";

        static Path file() {
            return Path.of(System.getProperty("java.io.tmpdir"), System.getProperty(NAME));
        }

        @BeforeEach
        void createStore() throws IOException {
            Files.createFile(file());
        }
    }

    /** After a lost answer, the candidate takes its own key for the key of another leader. */
    @Testcontainers
    static class ElectionTestCase {
        @Container
        final GenericContainer<?> redis = redis();

        private final CountDownLatch elected = new CountDownLatch(1);

        @BeforeEach
        void startCandidate() {
            if (retrying(address(redis), client -> client.hsetnx("leader", "name", "me")) == 1) {
                elected.countDown();
            }
        }

        @Test
        void test() throws InterruptedException {
            assertThat(elected.await(1, TimeUnit.SECONDS)).isTrue();
        }
    }
}
