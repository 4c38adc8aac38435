package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.junit5.jqwik.ClusterShape;
import io.embeddedcluster.junit5.jqwik.FaultPlan;
import io.embeddedcluster.junit5.jqwik.Workload;
import io.embeddedcluster.support.Promises;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import net.jqwik.api.ForAll;
import net.jqwik.api.Group;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AfterContainer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;

/** All tries of a property use the same cluster. If the property fails, jqwik's report is short, and shows the values as code. */
class PropertyClustersTest {

    private static final Set<Cluster> CLUSTERS = new LinkedHashSet<>();
    private static final List<Integer> TRIES = new ArrayList<>();

    private static EngineExecutionResults run(Class<?> properties) {
        return EngineTestKit.engine("jqwik")
                .configurationParameter("jqwik.database", "") // does not repeat the failures of earlier runs
                .configurationParameter("jqwik.reporting.usejunitplatform", "true")
                .selectors(selectClass(properties))
                .execute();
    }

    /** {@return jqwik's report about the only property of a class, which fails} */
    private static String reportOfFailure(Class<?> properties) {
        EngineExecutionResults results = run(properties);
        assertThat(Runs.failures(results)).hasSize(1);
        return results.allEvents().reportingEntryPublished().stream()
                .map(event -> event.getRequiredPayload(ReportEntry.class).getKeyValuePairs())
                .flatMap(entry -> entry.values().stream())
                .collect(Collectors.joining())
                .replace(System.lineSeparator(), "\n");
    }

    @Test
    void allTriesHaveOneClusterWithoutFaultsOfOthers() {
        CLUSTERS.clear();
        TRIES.clear();

        Runs.assertAllSucceeded(run(ManyTriesTestCase.class), 3);

        assertThat(TRIES).hasSize(15);
        assertThat(CLUSTERS)
                .as("that of the class, and that of one property")
                .hasSize(2)
                .allSatisfy(cluster -> assertThatIllegalStateException()
                        .isThrownBy(() -> cluster.createTopic(TopicSpec.of("late", 1, 1)))
                        .withMessageContaining("closed"));
    }

    @Test
    void propertyFailsIfEachTryLeavesAFaultUnfired() {
        assertThat(Runs.failures(run(UnfiredTestCase.class)))
                .singleElement()
                .asString()
                .contains("never fired");
    }

    @EmbeddedCluster
    static class UnfiredTestCase {
        @Property(tries = 2)
        void sendsNothing(@ForAll int number, Cluster cluster) {
            cluster.faults().lag(cluster.broker(1), Duration.ofMillis(1));
        }
    }

    @Test
    void propertyIsSkippedIfTheEngineLacksItsCapability() {
        EngineExecutionResults results = run(LimitedTestCase.class);
        Runs.assertAllSucceeded(results, 1);
        assertThat(results.testEvents().skipped().list())
                .singleElement()
                .extracting(event -> event.getRequiredPayload(String.class))
                .isEqualTo("the cluster's engine lacks DISK_FAULTS");
    }

    @EmbeddedCluster(engine = "limited")
    static class LimitedTestCase {

        @Property(tries = 1)
        void runs(Cluster cluster) {}

        @RequiresCapability(EngineCapability.DISK_FAULTS)
        @Property(tries = 1)
        void neverRuns(Cluster cluster) {
            cluster.faults().disk(cluster.broker(1)).full();
        }
    }

    @EmbeddedCluster
    static class ManyTriesTestCase {

        @Property(tries = 5)
        void leavesAFault(@ForAll int number, Cluster cluster) {
            assertThat(cluster.faults().active()).isEmpty();
            cluster.faults().lag(cluster.broker(1), Duration.ofMillis(1)).mayNotFire();
            note(number, cluster);
        }

        @EmbeddedCluster(brokers = 2)
        @Property(tries = 5)
        void hasItsOwn(@ForAll int number, Cluster cluster) {
            assertThat(cluster.brokers()).hasSize(2);
            note(number, cluster);
        }

        @Group
        class Inner {

            @Property(tries = 5)
            void hasThatOfTheClassAroundIt(@ForAll int number, Cluster cluster) {
                note(number, cluster);
            }
        }

        private void note(int number, Cluster cluster) {
            TRIES.add(number);
            CLUSTERS.add(cluster);
        }

        @AfterContainer
        static void clusterIsStillThere(Cluster cluster) {
            Promises.checkEvenIfIdle(cluster);
        }
    }

    @Test
    void onlyTheFaultThatMattersIsLeftAsCode() {
        assertThat(reportOfFailure(SplitTestCase.class))
                .containsPattern("seed = -?\\d+")
                .containsPattern("\n  faults: faults.schedule\\(-?\\d+L\\).inOrder\\(SPLIT\\)\n");
    }

    @EmbeddedCluster(brokers = 3, quorum = 3, topics = @Topic(name = "orders"))
    static class SplitTestCase {

        @Property(shrinking = ShrinkingMode.FULL)
        void bearsAnyFault(@ForAll FaultPlan faults, Cluster cluster) {
            assertThat(faults.on(cluster).toString()).startsWith(faults.toString());
            int past = cluster.journal().entries().size();
            faults.on(cluster).every(Duration.ofMillis(10)).run();
            assertThat(cluster.journal().entries().stream().skip(past))
                    .noneMatch(entry -> entry.detail().startsWith("split"));
        }
    }

    @Test
    void onlyTheRecordThatMattersIsLeft() {
        assertThat(reportOfFailure(UncommittedTestCase.class))
                .contains("  orders: Workload[transactions=[Transaction[records=[0], isCommitted=false]]]\n");
    }

    @EmbeddedCluster(topics = @Topic(name = "orders"))
    static class UncommittedTestCase {

        @Property(shrinking = ShrinkingMode.FULL)
        void logHasOnlyWhatIsCommitted(@ForAll Workload<Integer> orders, Cluster cluster) {
            int past = cluster.allRecords("orders").size();
            orders.send(cluster, order -> new ProducerRecord<>("orders", order.toString()));
            assertThat(cluster.allRecords("orders").stream().skip(past)).hasSameSizeAs(orders.committed());
        }
    }

    @Test
    void onlyTheSizeThatMattersIsLeft() {
        assertThat(reportOfFailure(ShapeTestCase.class))
                .contains("  shape: ClusterShape[brokers=2, quorum=1, partitions=1, replicationFactor=2]\n");
    }

    static class ShapeTestCase {

        @Property(shrinking = ShrinkingMode.FULL)
        void aBrokerHasNoCopies(@ForAll ClusterShape shape) {
            try (Cluster cluster = shape.builder("orders").start()) {
                assertThat(cluster.topic("orders").partition(0).replicas()).hasSize(1);
            }
        }
    }
}
