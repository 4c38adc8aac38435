package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.TopicView;
import io.embeddedcluster.world.Lifetime;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** An annotation inherits what it does not set from the annotations that it hides. */
class InheritanceTest {

    private static final Set<Cluster> SEEN = ConcurrentHashMap.newKeySet();

    @EmbeddedCluster(
            brokers = 2,
            firstBrokerId = 5,
            topics = {@Topic(name = "orders"), @Topic(name = "bills")},
            brokerConfig = {"auto.create.topics.enable=false", "num.partitions=2"})
    abstract static class Base {}

    @Test
    void subclassKeepsWhatItsBaseClassHasSet() {
        Runs.assertAllSucceeded(Runs.of(SubclassTestCase.class), 1);
    }

    @EmbeddedCluster(
            topics = {@Topic(name = "payments"), @Topic(name = "orders", partitions = 3)},
            brokerConfig = "num.partitions=4")
    static class SubclassTestCase extends Base {

        @Test
        void inherits(Cluster cluster, Admin admin) throws Exception {
            ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "5");
            Config config = admin.describeConfigs(List.of(broker)).all().get().get(broker);

            assertThat(cluster.brokers()).hasSize(2);
            assertThat(cluster.topics()).extracting(TopicView::name).contains("orders", "bills", "payments");
            assertThat(cluster.topic("orders").partitions()).hasSize(3);
            assertThat(config.get("auto.create.topics.enable").value()).isEqualTo("false");
            assertThat(config.get("num.partitions").value()).isEqualTo("4");
        }
    }

    @Test
    void writtenDefaultReplacesAnInheritedValue() {
        Runs.assertAllSucceeded(Runs.of(DefaultTestCase.class), 1);
    }

    @Retention(RetentionPolicy.RUNTIME)
    @EmbeddedCluster(
            firstBrokerId = 1,
            topics = {})
    @interface Plain {}

    @Plain
    static class DefaultTestCase extends Base {

        @Test
        void replaces(Cluster cluster) {
            assertThat(cluster.brokers()).extracting(Broker::id).containsExactly(1, 2);
            assertThat(cluster.topics()).extracting(TopicView::name).doesNotContain("orders");
        }
    }

    @Test
    void nestedClassAndMethodInheritButAMethodHasItsOwnCluster() {
        Runs.assertAllSucceeded(Runs.of(OuterTestCase.class), 3);

        assertThat(SEEN).hasSize(3).allMatch(cluster -> cluster.brokers().size() == 2);
    }

    @EmbeddedCluster(lifetime = Lifetime.SHARED)
    static class OuterTestCase extends Base {

        @Test
        void usesTheClusterOfItsClass(Cluster cluster) {
            SEEN.add(cluster);
        }

        @Test
        @EmbeddedCluster(topics = {})
        void hasItsOwnCluster(Cluster cluster, Admin admin) throws Exception {
            SEEN.add(cluster);
            assertThat(admin.listTopics().names().get()).isEmpty();
        }

        @Nested
        @EmbeddedCluster(history = true)
        class Inner {

            @Test
            void inherits(Cluster cluster) {
                SEEN.add(cluster);
            }
        }
    }

    @Test
    void eachClusterOfATemplateInherits() {
        Runs.assertAllSucceeded(Runs.of(TemplateTestCase.class), 2);
    }

    static class TemplateTestCase extends Base {

        @ClusterTemplate({@EmbeddedCluster(brokers = 1), @EmbeddedCluster(firstBrokerId = 1)})
        void inherits(Cluster cluster) {
            assertThat(cluster.brokers().stream().map(Broker::id).toList()).isIn(List.of(5), List.of(1, 2));
            assertThat(cluster.topics()).extracting(TopicView::name).contains("orders");
        }
    }

    @Test
    void refusalNamesTheSourceOfInheritedValues() {
        assertThat(Runs.failures(Runs.of(ConflictTestCase.class)))
                .singleElement()
                .satisfies(failure -> assertThat(failure).hasMessageContaining("which inherits from " + Base.class));
    }

    @EmbeddedCluster(topics = @Topic(name = "wide", replicationFactor = 3))
    static class ConflictTestCase extends Base {

        @Test
        void neverRuns() {}
    }
}
