package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.junit.WorldResource;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.net.ConnectException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which test gets which cluster, and when each cluster is closed. */
@Tag("versions")
class LifecycleTest {

    /** The clusters of the test cases, in the order of their use. */
    private static final ConcurrentLinkedQueue<Cluster> SEEN = new ConcurrentLinkedQueue<>();

    @BeforeEach
    void forget() {
        SEEN.clear();
    }

    private static Set<String> clusterIds() {
        Set<String> ids = new HashSet<>();
        SEEN.forEach(cluster -> ids.add(cluster.clusterId()));
        return ids;
    }

    private static void assertAllClosed() {
        assertThat(SEEN).isNotEmpty().allSatisfy(cluster -> {
            assertThat(cluster.brokers()).allSatisfy(LifecycleTest::assertRefusesClients);
            assertThat(cluster.quorum()).allSatisfy(LifecycleTest::assertRefusesClients);
        });
    }

    private static void assertRefusesClients(ClusterNode node) {
        String[] address = node.address().split(":", -1);
        assertThatThrownBy(() -> new Socket(address[0], Integer.parseInt(address[1])).close())
                .isInstanceOf(ConnectException.class);
    }

    @Test
    void classHasOneClusterForAllItsMethods() {
        Runs.assertAllSucceeded(Runs.of(OneForTheClassTestCase.class), 2);
        assertThat(SEEN).hasSize(2 + 3 * 2);
        assertThat(clusterIds()).hasSize(1);
        assertAllClosed();
    }

    @EmbeddedCluster
    static class OneForTheClassTestCase {

        @BeforeAll
        static void beforeAll(Cluster cluster) {
            SEEN.add(cluster);
        }

        @BeforeEach
        void beforeEach(Cluster cluster) {
            SEEN.add(cluster);
        }

        @Test
        void one(Cluster cluster) {
            assertThat(cluster.broker(1).isRunning()).isTrue();
            SEEN.add(cluster);
        }

        @Test
        void two(Cluster cluster) {
            assertThat(cluster.broker(1).isRunning()).isTrue();
            SEEN.add(cluster);
        }

        @AfterEach
        void afterEach(Cluster cluster) {
            SEEN.add(cluster);
        }

        @AfterAll
        static void afterAll(Cluster cluster) {
            assertThat(cluster.broker(1).isRunning()).isTrue();
            SEEN.add(cluster);
        }
    }

    @Test
    void faultsOfATestEndWithIt() {
        Runs.assertAllSucceeded(Runs.of(LeavesFaultsTestCase.class), 2);
    }

    @EmbeddedCluster
    static class LeavesFaultsTestCase {

        private static Fault ofTheClass;

        @BeforeAll
        static void beforeAll(Cluster cluster) {
            ofTheClass = cluster.faults()
                    .lag(cluster.broker(1), Duration.ofMillis(1))
                    .mayNotFire();
        }

        @RepeatedTest(2)
        void leavesAFault(Cluster cluster) {
            assertThat(cluster.faults().active()).containsExactly(ofTheClass);
            cluster.faults().lag(cluster.broker(1), Duration.ofMillis(2)).mayNotFire();
            assertThat(cluster.faults().active()).hasSize(2);
        }

        @AfterAll
        static void afterAll(Cluster cluster) {
            assertThat(cluster.faults().active()).containsExactly(ofTheClass);
        }
    }

    @Test
    void classWhoseMethodsAreAllDisabledStartsNoCluster() {
        var results = Runs.of(AllDisabledTestCase.class);

        assertThat(Runs.failures(results)).isEmpty();
        results.testEvents()
                .assertStatistics(statistics -> statistics.skipped(2).started(0));
    }

    /** Declares a cluster that cannot start, so that an attempt to start it would be noticed. */
    @EmbeddedCluster(brokers = 99)
    static class AllDisabledTestCase {

        @BeforeAll
        static void withoutTheCluster() {}

        @Test
        @Disabled("on purpose")
        void one() {}

        @Test
        @DisabledIfSystemProperty(named = "java.version", matches = ".*")
        void two(Cluster cluster) {}
    }

    @Test
    void lifetimeMethodHasOneClusterForEachMethodRepetitionAndArgument() {
        Runs.assertAllSucceeded(Runs.of(OneForEachMethodTestCase.class), 5);
        assertThat(clusterIds()).hasSize(5);
        assertAllClosed();
    }

    @EmbeddedCluster(lifetime = Lifetime.METHOD)
    static class OneForEachMethodTestCase {

        private Cluster ofBeforeEach;

        @BeforeEach
        void beforeEach(Cluster cluster) {
            ofBeforeEach = cluster;
        }

        @Test
        void one(Cluster cluster) {
            assertThat(cluster).isSameAs(ofBeforeEach);
            SEEN.add(cluster);
        }

        @RepeatedTest(2)
        void repeated(Cluster cluster) {
            assertThat(cluster).isSameAs(ofBeforeEach);
            SEEN.add(cluster);
        }

        @ParameterizedTest
        @ValueSource(ints = {1, 2})
        void parameterized(int number, Cluster cluster) {
            assertThat(number).isPositive();
            assertThat(cluster).isSameAs(ofBeforeEach);
            SEEN.add(cluster);
        }
    }

    @Test
    void methodHasAClusterOfItsOwn() {
        Runs.assertAllSucceeded(Runs.of(MethodWithItsOwnTestCase.class), 2);
        assertThat(clusterIds()).hasSize(2);
        assertAllClosed();
    }

    @EmbeddedCluster
    static class MethodWithItsOwnTestCase {

        @Test
        void ofTheClass(Cluster cluster) {
            assertThat(cluster.brokers()).hasSize(1);
            SEEN.add(cluster);
        }

        @Test
        @EmbeddedCluster(brokers = 2)
        void ofTheMethod(Cluster cluster) {
            assertThat(cluster.brokers()).hasSize(2);
            SEEN.add(cluster);
        }
    }

    @Test
    void methodNeedsNoAnnotationOnItsClass() {
        Runs.assertAllSucceeded(Runs.of(MethodAloneTestCase.class), 2);
        assertThat(clusterIds()).hasSize(1);
        assertAllClosed();
    }

    static class MethodAloneTestCase {

        @Test
        @EmbeddedCluster
        void withCluster(Cluster cluster) {
            SEEN.add(cluster);
        }

        @Test
        void without() {}
    }

    @Test
    void nestedClassUsesTheOuterOneUnlessItDeclaresItsOwn() {
        Runs.assertAllSucceeded(Runs.of(OuterTestCase.class), 3);
        List<Cluster> seen = new ArrayList<>(SEEN);
        assertThat(clusterIds()).hasSize(2);
        assertThat(seen.stream()
                        .filter(cluster -> cluster.brokers().size() == 1)
                        .distinct())
                .hasSize(1);
        assertThat(seen.stream()
                        .filter(cluster -> cluster.brokers().size() == 2)
                        .distinct())
                .hasSize(1);
        assertAllClosed();
    }

    @EmbeddedCluster
    static class OuterTestCase {

        @Test
        void outer(Cluster cluster) {
            SEEN.add(cluster);
        }

        @Nested
        class Inner {

            @Test
            void inner(Cluster cluster) {
                assertThat(cluster.brokers()).hasSize(1);
                SEEN.add(cluster);
            }
        }

        @Nested
        @EmbeddedCluster(brokers = 2)
        class InnerWithItsOwn {

            @Test
            void inner(Cluster cluster) {
                assertThat(cluster.brokers()).hasSize(2);
                SEEN.add(cluster);
            }
        }
    }

    @Test
    void instancePerClassIsInjectedOnce() {
        Runs.assertAllSucceeded(Runs.of(InstancePerClassTestCase.class), 2);
        assertThat(clusterIds()).hasSize(1);
        assertAllClosed();
    }

    @EmbeddedCluster
    @TestInstance(Lifecycle.PER_CLASS)
    static class InstancePerClassTestCase {

        private final Cluster ofConstructor;

        @WorldResource
        private Cluster field;

        InstancePerClassTestCase(Cluster cluster) {
            ofConstructor = cluster;
        }

        @BeforeAll
        void beforeAll(Cluster cluster) {
            SEEN.add(cluster);
        }

        @Test
        void one(Cluster cluster) {
            assertThat(cluster).isSameAs(ofConstructor).isSameAs(field);
            SEEN.add(cluster);
        }

        @Test
        void two(Cluster cluster) {
            assertThat(cluster).isSameAs(ofConstructor).isSameAs(field);
            SEEN.add(cluster);
        }
    }

    @Test
    void subclassesInheritTheAnnotationAndHaveAClusterEach() {
        Runs.assertAllSucceeded(Runs.of(OneSubclassTestCase.class, OtherSubclassTestCase.class), 2);
        assertThat(clusterIds()).hasSize(2);
        assertAllClosed();
    }

    @EmbeddedCluster
    abstract static class BaseTestCase {

        @Test
        void inherited(Cluster cluster) {
            SEEN.add(cluster);
        }
    }

    static class OneSubclassTestCase extends BaseTestCase {}

    static class OtherSubclassTestCase extends BaseTestCase {}

    @Test
    void annotationStandsOnAnnotationsOfTheUser() {
        Runs.assertAllSucceeded(Runs.of(MetaAnnotatedTestCase.class), 1);
        assertThat(SEEN.element().brokers()).hasSize(2);
        assertAllClosed();
    }

    @EmbeddedCluster(brokers = 2)
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE)
    @interface TwoBrokers {}

    @TwoBrokers
    static class MetaAnnotatedTestCase {

        @Test
        void usesIt(Cluster cluster) {
            SEEN.add(cluster);
        }
    }

    @Test
    void equalSpecsShareAClusterThatIsWholeForEachClass() {
        Runs.assertAllSucceeded(Runs.of(OneSharingTestCase.class, OtherSharingTestCase.class), 3);
        assertThat(clusterIds()).hasSize(2);
        assertAllClosed();
    }

    @EmbeddedCluster(lifetime = Lifetime.SHARED)
    static class OneSharingTestCase {

        @Test
        void leavesABrokerDown(Cluster cluster) {
            SEEN.add(cluster);
            cluster.broker(1).kill();
        }
    }

    @EmbeddedCluster(lifetime = Lifetime.SHARED)
    static class OtherSharingTestCase {

        @Test
        void shares(Cluster cluster) {
            assertThat(cluster.broker(1).isRunning()).isTrue();
            SEEN.add(cluster);
        }

        @Test
        @EmbeddedCluster(lifetime = Lifetime.SHARED, brokers = 2)
        void hasAnotherSpec(Cluster cluster) {
            SEEN.add(cluster);
        }
    }

    @Test
    void testsRunInParallel() {
        Runs.assertAllSucceeded(Runs.inParallel(OneParallelTestCase.class, OtherParallelTestCase.class), 8);
        assertThat(SEEN).hasSize(8);
        assertThat(clusterIds()).hasSize(1 + 4);
        assertAllClosed();
    }

    /** Opens when two tests run at the same time. */
    private static final CountDownLatch TOGETHER = new CountDownLatch(2);

    @EmbeddedCluster(lifetime = Lifetime.CLASS)
    static class OneParallelTestCase {

        @RepeatedTest(4)
        void sharesTheClustersOfItsClass(Cluster cluster) throws InterruptedException {
            TOGETHER.countDown();
            assertThat(TOGETHER.await(30, TimeUnit.SECONDS)).isTrue();
            SEEN.add(cluster);
        }
    }

    @EmbeddedCluster(lifetime = Lifetime.METHOD)
    static class OtherParallelTestCase {

        @RepeatedTest(4)
        void hasItsOwn(Cluster cluster) {
            SEEN.add(cluster);
        }
    }
}
