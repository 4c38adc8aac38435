package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.kafka.model.BrokerName;
import io.embeddedcluster.world.Lifetime;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.testkit.engine.EngineExecutionResults;

/** Checks the report below the stack trace of a failed test. */
@Isolated("it sets system properties")
@Tag("portable")
class FailureTest {

    private static String printed(Throwable failure) {
        StringWriter out = new StringWriter();
        failure.printStackTrace(new PrintWriter(out));
        return out.toString();
    }

    private static List<Throwable> failuresOf(Class<?> testCase) {
        return Runs.failures(Runs.of(testCase));
    }

    @Test
    void failingTestShowsTheClusterAsItWas() {
        Throwable failure = failuresOf(FailingTestCase.class).get(0);
        assertThat(failure).isInstanceOf(AssertionError.class).hasMessage("the test's own words");
        assertThat(printed(failure))
                .contains("Suppressed: io.embeddedcluster.internal.junit.ClusterAtFailure: ")
                .contains("-Dembeddedcluster.seed=4711")
                .contains("broker-1", "broker-2", "quorum-1")
                .containsPattern("broker-2 +kill ")
                .containsOnlyOnce("seed=4711")
                .doesNotContain("/brokers/ids", "/config", "Znodes");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "RepeatCommandTest has the quotes of Windows")
    void underMavenItNamesTheCommandThatRepeatsTheTest() {
        String ofSurefire = "surefire.test.class.path";
        String before = System.getProperty(ofSurefire);
        System.setProperty(ofSurefire, "any");
        try {
            assertThat(printed(failuresOf(FailingTestCase.class).get(0)))
                    .contains("with the same seed: mvn test -Dtest='" + FailingTestCase.class.getName()
                            + "#fails' -Dembeddedcluster.seed=4711\n");
        } finally {
            if (before == null) {
                System.clearProperty(ofSurefire);
            } else {
                System.setProperty(ofSurefire, before);
            }
        }
    }

    @EmbeddedCluster(brokers = 2, seed = 4711)
    static class FailingTestCase {

        @Test
        void fails(Cluster cluster) {
            cluster.broker(2).kill();
            throw new AssertionError("the test's own words");
        }

        @AfterEach
        void closesItTooSoon(Cluster cluster) {
            cluster.broker(2).start();
        }
    }

    /** An application that creates its own topics may retry forever, and never report the reason. */
    @Test
    void theReportNamesWhatTheClusterRefused() {
        assertThat(printed(failuresOf(TooManyReplicasTestCase.class).get(0)))
                .containsPattern("request-refused +api=CREATE_TOPICS error=INVALID_REPLICATION_FACTOR"
                        + " topic=app-counts-changelog client=app reason=.*3");
    }

    @EmbeddedCluster(brokers = 2)
    static class TooManyReplicasTestCase {

        @Test
        void fails(Cluster cluster) throws Exception {
            try (Admin admin =
                    Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers(), "client.id", "app"))) {
                admin.createTopics(List.of(new NewTopic("app-counts-changelog", 1, (short) 3)))
                        .all()
                        .get();
            }
        }
    }

    /** Kafka's exception does not say which right is missing. */
    @Test
    void theReportNamesAMissingRight() {
        assertThat(printed(failuresOf(MissingRightTestCase.class).get(0)))
                .contains("client shop was refused: no right to WRITE topic orders");
    }

    @EmbeddedCluster(
            topics = @Topic(name = "orders"),
            security = SecurityProtocol.SASL_PLAINTEXT,
            users =
                    @User(
                            name = "shop",
                            password = "secret",
                            acls = {"read topic orders", "write topic offers"}))
    static class MissingRightTestCase {

        @Test
        void fails(KafkaProducer<String, String> shop) throws Exception {
            shop.send(new ProducerRecord<>("orders", "a coat")).get();
        }
    }

    @Test
    void wholeJournalIsInAFileThatTheFailureNames() throws IOException {
        EngineExecutionResults results = Runs.of(SecondRunTestCase.class);

        assertThat(Runs.failures(results)).hasSize(1);
        String report = Runs.failures(results).get(0).getSuppressed()[0].getMessage();
        Path file = Path.of(report.substring(report.lastIndexOf("File with the whole journal: ") + 29));
        assertThat(file)
                .hasParent(Path.of("target", "surefire-reports").toAbsolutePath())
                .hasFileName(SecondRunTestCase.class.getName() + ".failsOnce.#2.journal.txt");
        assertThat(Files.readString(file)).contains("quorum-1", "broker-serving");
        assertThat(Files.readAllLines(file))
                .filteredOn(line -> line.contains("broker-1 lags by"))
                .as("without a fold")
                .hasSize(2 * 2 * 100);
        assertThat(file.resolveSibling(SecondRunTestCase.class.getName() + ".failsOnce.#1.journal.txt"))
                .as("of the run that passed")
                .doesNotExist();
        assertThat(results.testEvents().reportingEntryPublished().stream())
                .singleElement()
                .asString()
                .contains(file.toString());
    }

    @EmbeddedCluster
    static class SecondRunTestCase {

        private static final AtomicInteger RUNS = new AtomicInteger();

        @RepeatedTest(2)
        void failsOnce(Cluster cluster) {
            for (int i = 0; i < 100; i++) {
                cluster.faults()
                        .lag(cluster.broker(1), Duration.ofMillis(1))
                        .mayNotFire()
                        .close();
            }
            assertThat(RUNS.incrementAndGet()).isOne();
        }
    }

    @Test
    void failingLifecycleMethodShowsItToo() {
        assertThat(printed(failuresOf(FailingBeforeEachTestCase.class).get(0))).contains("ClusterAtFailure: ");
    }

    @EmbeddedCluster
    static class FailingBeforeEachTestCase {

        @BeforeEach
        void fails() {
            throw new IllegalStateException("not today");
        }

        @Test
        void neverRuns() {}
    }

    @Test
    void clusterOfTheMethodIsTheOneShown() {
        assertThat(printed(failuresOf(FailingMethodTestCase.class).get(0)))
                .contains("ClusterAtFailure: ", "seed=99")
                .doesNotContain("seed=4711");
    }

    @EmbeddedCluster(seed = 4711)
    static class FailingMethodTestCase {

        @Test
        @EmbeddedCluster(seed = 99)
        void fails() {
            throw new AssertionError("no");
        }
    }

    @Test
    void retriesDoNotBuryWhatTheTestDid() {
        Throwable failure = failuresOf(RetriesTestCase.class).get(0);
        String report = failure.getSuppressed()[0].getMessage();
        assertThat(report)
                .containsPattern("broker-2 +kill ")
                .containsPattern("quorum-1 +kill ")
                .containsPattern("broker-1 +zk-connection-lost .* more until ");
        assertThat(report.lines()).hasSizeLessThan(40);
    }

    @EmbeddedCluster(brokers = 2)
    static class RetriesTestCase {

        @Test
        void failsAfterHundredsOfRetries(Cluster cluster) {
            cluster.broker(2).kill();
            cluster.quorumNode(1).kill();
            cluster.await()
                    .until(
                            "the journal is flooded",
                            () -> cluster.journal().entries().stream()
                                            .filter(entry -> entry.kind().equals("zk-connection-lost"))
                                            .count()
                                    > 60);
            throw new AssertionError("no");
        }
    }

    @Test
    void znodesOfTheTestAreShownLast() {
        String report =
                failuresOf(ZnodesTestCase.class).get(0).getSuppressed()[0].getMessage();
        assertThat(report)
                .contains("Znodes that do not belong to brokers:\n/jobs version=0\n/jobs/1 version=0 half done\n");
    }

    @EmbeddedCluster
    static class ZnodesTestCase {

        @Test
        void fails(ZooKeeper zooKeeper) throws Exception {
            zooKeeper.create("/jobs", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            byte[] data = "half done".getBytes(StandardCharsets.UTF_8);
            zooKeeper.create("/jobs/1", data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            throw new AssertionError("no");
        }
    }

    @Test
    void nothingIsToldTwiceWhereTheFailureSaysItItself() {
        List<Throwable> failures = failuresOf(OwnStoryTestCase.class);
        for (Throwable failure : failures) {
            assertThat(printed(failure))
                    .containsOnlyOnce("cluster: seed=")
                    .containsOnlyOnce("ClusterAtFailure: ")
                    .containsOnlyOnce("quorum-1   127.0.0.1:")
                    .containsOnlyOnce("quorum-serving ");
        }
    }

    @EmbeddedCluster
    static class OwnStoryTestCase {

        @Test
        void waitIsInVain(Cluster cluster) {
            cluster.await().atMost(Duration.ofMillis(1)).until("pigs fly", () -> false);
        }

        @Test
        void checkFails(Cluster cluster) throws ReflectiveOperationException {
            plantDefect(cluster);
            cluster.check();
        }
    }

    /** All kinds of user code that can run while there is a cluster. */
    @ParameterizedTest
    @ValueSource(
            classes = {
                ConstructorTestCase.class,
                ConstructorOfClassTestCase.class,
                DynamicTestCase.class,
                DynamicOfMethodTestCase.class,
                FactoryTestCase.class,
                ParameterizedTestCase.class
            })
    void everyKindOfTestShowsTheCluster(Class<?> testCase) {
        assertThat(failuresOf(testCase))
                .singleElement()
                .satisfies(failure -> assertThat(printed(failure)).containsOnlyOnce("ClusterAtFailure: "));
    }

    @EmbeddedCluster
    static class ConstructorTestCase {

        ConstructorTestCase(Cluster cluster) {
            throw new IllegalStateException("not today");
        }

        @Test
        void neverRuns() {}
    }

    @EmbeddedCluster
    @TestInstance(Lifecycle.PER_CLASS)
    static class ConstructorOfClassTestCase {

        ConstructorOfClassTestCase(Cluster cluster) {
            throw new IllegalStateException("not today");
        }

        @Test
        void neverRuns() {}
    }

    @EmbeddedCluster
    static class DynamicTestCase {

        @TestFactory
        DynamicNode makes() {
            return DynamicContainer.dynamicContainer("some", List.of(DynamicTest.dynamicTest("fails", () -> {
                throw new AssertionError("no");
            })));
        }
    }

    @EmbeddedCluster(lifetime = Lifetime.METHOD)
    static class DynamicOfMethodTestCase {

        @TestFactory
        DynamicNode makes() {
            return DynamicTest.dynamicTest("fails", () -> {
                throw new AssertionError("no");
            });
        }
    }

    @EmbeddedCluster
    static class FactoryTestCase {

        @TestFactory
        DynamicNode fails() {
            throw new AssertionError("no");
        }
    }

    @EmbeddedCluster
    static class ParameterizedTestCase {

        @ParameterizedTest
        @ValueSource(ints = 1)
        void fails(int number) {
            throw new AssertionError("no");
        }
    }

    @Test
    void passedAndAbortedTestsShowNothing() {
        var results = Runs.of(QuietTestCase.class);
        results.testEvents()
                .assertStatistics(statistics -> statistics.succeeded(1).aborted(1));
        assertThat(Runs.failures(results))
                .singleElement()
                .satisfies(aborted -> assertThat(aborted.getSuppressed()).isEmpty());
    }

    @EmbeddedCluster
    static class QuietTestCase {

        @Test
        void passes() {}

        @Test
        void isAborted() {
            assumeTrue(false);
        }
    }

    @Test
    void defectOfANodeFailsTheMethodThatItsClusterBelongsTo() {
        var results = Runs.of(DefectOfMethodTestCase.class);
        results.testEvents().assertStatistics(statistics -> statistics.failed(1));
        assertThat(Runs.failures(results))
                .singleElement()
                .satisfies(failure -> assertThat(failure).hasStackTraceContaining("a planted defect"));
    }

    @EmbeddedCluster(lifetime = Lifetime.METHOD)
    static class DefectOfMethodTestCase {

        @Test
        void passesItself(Cluster cluster) throws ReflectiveOperationException {
            plantDefect(cluster);
        }
    }

    /** Uses reflection, because no method of the public API can cause a defect. */
    private static void plantDefect(Cluster cluster) throws ReflectiveOperationException {
        Object machines = field(field(field(field(cluster, "engine"), "running"), "live"), "machines");
        Method defect = machines.getClass().getDeclaredMethod("defect", NodeName.class, Throwable.class);
        defect.setAccessible(true);
        defect.invoke(machines, BrokerName.of(1), new IllegalStateException("a planted defect"));
    }

    private static Object field(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }

    @Test
    void clusterThatCannotStartFailsEachTestOnceAndSaysWhy() {
        var results = Runs.of(StartFailureTestCase.class);
        results.testEvents().assertStatistics(statistics -> statistics.failed(2));
        assertThat(Runs.failures(results))
                .hasSize(2)
                .allSatisfy(failure ->
                        assertThat(failure).asString().contains("@EmbeddedCluster on class", "no.such.config"));
        assertThat(Runs.failures(results).stream().distinct()).as("starts").hasSize(1);
    }

    @EmbeddedCluster(topics = @Topic(name = "orders", config = "no.such.config=1"))
    static class StartFailureTestCase {

        @Test
        void neverRuns() {}

        @Test
        void neverRunsEither() {}
    }
}
