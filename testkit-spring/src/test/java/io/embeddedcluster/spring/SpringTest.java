package io.embeddedcluster.spring;

import static io.embeddedcluster.fault.KafkaRequest.METADATA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.junit.WorldResource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.ContextHierarchy;
import org.springframework.test.context.junit.jupiter.SpringExtension;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** Checks which application gets which cluster, when both are closed, and what Spring and the extension inject into a test. */
@Isolated("its test cases close contexts in Spring's cache, which all classes of a JVM share")
@Tag("versions")
class SpringTest {

    /** The clusters of the test cases, in the order of their use. */
    private static final List<Cluster> SEEN = new CopyOnWriteArrayList<>();

    @BeforeEach
    void forget() {
        SEEN.clear();
    }

    /** Runs test cases one after another, and returns their failures. */
    static List<Throwable> failuresOf(Class<?>... testCases) {
        return failuresOf(EngineTestKit.engine("junit-jupiter"), testCases);
    }

    private static List<Throwable> failuresOf(EngineTestKit.Builder kit, Class<?>... testCases) {
        for (Class<?> testCase : testCases) {
            kit.selectors(selectClass(testCase));
        }
        return kit.execute().allEvents().finished().stream()
                .flatMap(event -> event.getPayload(TestExecutionResult.class).stream())
                .flatMap(result -> result.getThrowable().stream())
                .toList();
    }

    @Test
    void classesWithOneContextHaveOneLivingCluster() {
        // The second class has a different context. Spring 7 would pause the context of the other classes for it.
        assertThat(failuresOf(FirstTestCase.class, SpringAloneTestCase.class, SecondTestCase.class))
                .isEmpty();
        assertThat(SEEN).hasSize(1 + 2);
        assertThat(Set.copyOf(SEEN)).hasSize(1);
        assertThat(SEEN.get(0).nodes()).allMatch(ClusterNode::isRunning);
    }

    @SpringBootTest
    @EmbeddedCluster(brokers = 3, topics = @Topic(name = "orders", partitions = 3))
    abstract static class ShopTestCase {

        @Autowired
        Shop shop;

        @Test
        void listenerSurvivesItsCoordinator(Cluster cluster) {
            SEEN.add(cluster);
            assertThat(shop.partitionsAtStart()).isEqualTo(3);
            assertThat(cluster.nodes()).allMatch(ClusterNode::isRunning);

            shop.order("a coat for " + getClass());
            cluster.await().until("the coat is taken", () -> shop.taken().contains("a coat for " + getClass()));
            cluster.coordinatorOf("shop").kill();
            shop.order("a hat for " + getClass());
            cluster.await().until("the hat is taken", () -> shop.taken().contains("a hat for " + getClass()));
        }
    }

    static class FirstTestCase extends ShopTestCase {

        @BeforeAll
        static void leaveAFault(Cluster cluster) {
            SEEN.add(cluster);
            cluster.faults()
                    .onEveryBroker()
                    .request(METADATA)
                    .clientId("nobody")
                    .dropRequest()
                    .mayNotFire();
        }
    }

    static class SecondTestCase extends ShopTestCase {

        @BeforeAll
        static void findNoFault(Cluster cluster) {
            assertThat(cluster.faults().active()).isEmpty();
        }
    }

    @Test
    void otherSpecsHaveOtherClusters() {
        assertThat(failuresOf(OneBrokerTestCase.class, TwoBrokersTestCase.class))
                .isEmpty();
        assertThat(SEEN).extracting(cluster -> cluster.brokers().size()).containsExactly(1, 2);
    }

    @SpringJUnitConfig(Object.class)
    @EmbeddedCluster
    static class OneBrokerTestCase {

        @Test
        void seesIt(Cluster cluster) {
            SEEN.add(cluster);
        }
    }

    @EmbeddedCluster(brokers = 2)
    static class TwoBrokersTestCase extends OneBrokerTestCase {}

    @Test
    void testIsGivenBeansAndWhatIsOfTheCluster() {
        assertThat(failuresOf(ParametersTestCase.class, AutowiredTestCase.class))
                .isEmpty();
        assertThat(SEEN).hasSize(2 + 1 + 1);
        assertThat(Set.copyOf(SEEN)).hasSize(1);
    }

    @SpringBootTest
    @EmbeddedCluster(topics = @Topic(name = "orders"))
    static class ParametersTestCase {

        @WorldResource
        private static Cluster ofTheClass;

        private final Shop shop;

        ParametersTestCase(@Autowired Shop shop, Cluster cluster) {
            this.shop = shop;
            SEEN.add(cluster);
        }

        @Test
        void takesWhatAnotherClientSends(@Autowired Shop sameShop, KafkaProducer<String, String> client)
                throws Exception {
            client.send(new ProducerRecord<>("orders", "a scarf")).get();
            ofTheClass.await().until("the scarf is taken", () -> shop.taken().contains("a scarf"));
            assertThat(sameShop).isSameAs(shop);
        }

        @Nested
        class NestedTestCase {

            @Test
            void hasTheClusterOfTheOuterClass(Cluster cluster) {
                SEEN.add(cluster);
            }
        }
    }

    @SpringBootTest
    @EmbeddedCluster(topics = @Topic(name = "orders"))
    static class AutowiredTestCase {

        /** Spring fills all parameters of such a constructor. */
        @Autowired
        AutowiredTestCase(Shop shop, Cluster cluster) {
            assertThat(shop.partitionsAtStart()).isEqualTo(1);
            SEEN.add(cluster);
        }

        @Test
        void isMade() {}
    }

    @Test
    void classesInParallelAreAsOneAfterTheOther() {
        EngineTestKit.Builder inParallel = EngineTestKit.engine("junit-jupiter")
                .configurationParameter("junit.jupiter.execution.parallel.enabled", "true")
                .configurationParameter("junit.jupiter.execution.parallel.mode.default", "concurrent");
        assertThat(failuresOf(inParallel, ParametersTestCase.class, AutowiredTestCase.class, OneBrokerTestCase.class))
                .isEmpty();
        assertThat(SEEN).hasSize(2 + 1 + 1 + 1);
        assertThat(Set.copyOf(SEEN)).hasSize(2);
    }

    @Test
    void clusterEndsWithItsContext() {
        assertThat(failuresOf(DirtyTestCase.class, OtherDirtyTestCase.class)).isEmpty();
        assertThat(SEEN).hasSize(2).doesNotHaveDuplicates();
        assertThat(SEEN).allSatisfy(cluster -> assertThat(cluster.nodes()).noneMatch(ClusterNode::isRunning));
    }

    @SpringBootTest
    @EmbeddedCluster(topics = @Topic(name = "orders"))
    @DirtiesContext
    static class DirtyTestCase {

        @Test
        void usesTheCluster(@Autowired Shop shop, Cluster cluster) {
            SEEN.add(cluster);
            shop.order("a tie");
            cluster.await().until("the tie is taken", () -> shop.taken().contains("a tie"));
        }
    }

    static class OtherDirtyTestCase extends DirtyTestCase {}

    @Test
    void applicationEndsWhileEveryNodeIsUp() {
        assertThat(failuresOf(BrokerLeftDownTestCase.class)).isEmpty();
        assertThat(Ending.nodesWereUp).isTrue();
    }

    @SpringBootTest
    @Import(Ending.class)
    @EmbeddedCluster(topics = @Topic(name = "orders"))
    static class BrokerLeftDownTestCase {

        @Test
        @DirtiesContext
        void killsTheOnlyBroker(Cluster cluster) {
            SEEN.add(cluster);
            cluster.broker(1).kill();
        }
    }

    /** Spring destroys this bean after it has stopped the listeners. */
    static class Ending implements DisposableBean {

        static volatile boolean nodesWereUp;

        @Override
        public void destroy() {
            nodesWereUp = SEEN.get(0).nodes().stream().allMatch(ClusterNode::isRunning);
        }
    }

    @Test
    void contextsOfAHierarchyHaveOneCluster() {
        assertThat(failuresOf(HierarchyTestCase.class)).isEmpty();
        assertThat(SEEN).hasSize(2).containsOnly(SEEN.get(0));
    }

    @ExtendWith(SpringExtension.class)
    @ContextHierarchy({
        @ContextConfiguration(name = "above", classes = Object.class),
        @ContextConfiguration(name = "below", classes = Object.class)
    })
    @EmbeddedCluster
    static class HierarchyTestCase {

        @Test
        void isGivenTheUppermost(ApplicationContext context, Cluster cluster) {
            SEEN.add(cluster);
            SEEN.add(context.getParent().getBean(Cluster.class));
        }
    }

    @Test
    void failureTellsOfTheCluster() {
        assertThat(failuresOf(FailingTestCase.class))
                .singleElement()
                .satisfies(failure -> assertThat(failure.getSuppressed())
                        .singleElement()
                        .asString()
                        .contains("embeddedcluster.seed=4711"));
    }

    @SpringJUnitConfig(Object.class)
    @EmbeddedCluster(seed = 4711)
    static class FailingTestCase {

        @Test
        void fails() {
            throw new AssertionError("on purpose");
        }
    }

    @Test
    void clusterThatIsNotOfOneContextIsRefused() {
        assertRefused(PerMethodTestCase.class, "lifetime METHOD", "expected: no lifetime");
        assertRefused(SharedTestCase.class, "lifetime SHARED", "expected: no lifetime");
        assertRefused(OfAMethodTestCase.class, "neverRuns", "expected: @EmbeddedCluster on the class");
    }

    @Test
    void severalKafkaClustersAreRefused() {
        assertThat(failuresOf(TwoClustersTestCase.class))
                .singleElement()
                .satisfies(failure -> assertThat(failure).hasMessageContaining("context has one Kafka cluster"));
    }

    @SpringBootTest
    @EmbeddedCluster(name = "east")
    @EmbeddedCluster(name = "west")
    static class TwoClustersTestCase {

        @Test
        void neverRuns() {}
    }

    private static void assertRefused(Class<?> testCase, String... words) {
        assertThat(failuresOf(testCase))
                .singleElement()
                .satisfies(failure -> assertThat(failure)
                        .isInstanceOf(ExtensionConfigurationException.class)
                        .hasMessageStartingWith("@EmbeddedCluster on ")
                        .hasMessageContaining(testCase.getName())
                        .hasMessageContainingAll(words));
    }

    @SpringBootTest
    @EmbeddedCluster(lifetime = Lifetime.METHOD)
    static class PerMethodTestCase {

        @Test
        void neverRuns() {}
    }

    @SpringBootTest
    @EmbeddedCluster(lifetime = Lifetime.SHARED)
    static class SharedTestCase {

        @Test
        void neverRuns() {}
    }

    @SpringBootTest
    static class OfAMethodTestCase {

        @Test
        @EmbeddedCluster
        void neverRuns() {}
    }

    @Test
    void eitherAloneIsAsItWas() {
        assertThat(failuresOf(SpringAloneTestCase.class, ClusterAloneTestCase.class))
                .isEmpty();
        assertThat(SEEN)
                .singleElement()
                .satisfies(cluster -> assertThat(cluster.nodes()).noneMatch(ClusterNode::isRunning));
    }

    @SpringJUnitConfig(Object.class)
    static class SpringAloneTestCase {

        @Test
        void hasNoCluster(ApplicationContext context) {
            assertThat(context.getBeanNamesForType(Cluster.class)).isEmpty();
        }
    }

    @EmbeddedCluster
    static class ClusterAloneTestCase {

        @Test
        void hasNoApplication(Cluster cluster) {
            SEEN.add(cluster);
        }
    }
}
