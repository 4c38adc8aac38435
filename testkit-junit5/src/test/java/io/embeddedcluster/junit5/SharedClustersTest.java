package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.TopicView;
import io.embeddedcluster.world.Lifetime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Classes that share a cluster do not see the topics, faults and stopped nodes of earlier classes. */
class SharedClustersTest {

    private static final Set<Cluster> SEEN = ConcurrentHashMap.newKeySet();

    private static CyclicBarrier together = new CyclicBarrier(2);

    @BeforeEach
    void forget() {
        SEEN.clear();
        together = new CyclicBarrier(2);
    }

    @Test
    void eachClassFindsItsTopicsNewAndNoOthers() {
        Runs.assertAllSucceeded(Runs.of(OneTestCase.class, OtherTestCase.class), 2);
        assertThat(SEEN).hasSize(1);
    }

    @EmbeddedCluster(lifetime = Lifetime.SHARED, brokers = 2, topics = @Topic(name = "orders"))
    abstract static class ReadsAllTestCase {

        @Test
        void readsOnlyItsOwnRecord(
                Cluster cluster,
                KafkaProducer<String, String> producer,
                @ClientConfig("group.id=billing") KafkaConsumer<String, String> consumer)
                throws Exception {
            SEEN.add(cluster);
            assertThat(cluster.topics()).extracting(TopicView::name).doesNotContain("leftover");
            assertThat(cluster.faults().active()).isEmpty();
            producer.send(new ProducerRecord<>("orders", getClass().getName())).get();
            consumer.subscribe(List.of("orders"));
            List<ConsumerRecord<String, String>> read = new ArrayList<>();
            cluster.await().until("the record is read", () -> {
                consumer.poll(Duration.ofMillis(10)).forEach(read::add);
                return !read.isEmpty();
            });
            assertThat(read).singleElement().satisfies(record -> {
                assertThat(record.value()).isEqualTo(getClass().getName());
                assertThat(record.offset()).isZero();
            });
            consumer.commitSync();

            cluster.createTopic(TopicSpec.of("leftover", 1, 1));
            cluster.faults().isolate(cluster.broker(1));
            cluster.broker(2).kill();
        }
    }

    static class OneTestCase extends ReadsAllTestCase {}

    static class OtherTestCase extends ReadsAllTestCase {}

    @Test
    void aClassGetsANewClusterIfTheLastClassHasChangedABroker() {
        Runs.assertAllSucceeded(Runs.of(UpgradesTestCase.class, UpgradesTooTestCase.class), 2);
        assertThat(SEEN).hasSize(2);
    }

    @EmbeddedCluster(lifetime = Lifetime.SHARED, kafkaVersion = "4.0")
    static class UpgradesTestCase {

        @Test
        void upgrades(Cluster cluster) {
            SEEN.add(cluster);
            cluster.rollingUpgrade("4.4");
        }
    }

    static class UpgradesTooTestCase extends UpgradesTestCase {}

    @Test
    void classesThatRunAtTheSameTimeShareUnlessTheyHaveATopicOfTheSameName() {
        Runs.assertAllSucceeded(Runs.inParallel(OrdersTestCase.class, PaymentsTestCase.class), 2);
        assertThat(SEEN).hasSize(1);

        SEEN.clear();
        Runs.assertAllSucceeded(Runs.inParallel(OrdersTestCase.class, MoreOrdersTestCase.class), 2);
        assertThat(SEEN).hasSize(2);
    }

    private static void meet(Cluster cluster, String topic) throws Exception {
        together.await(30, TimeUnit.SECONDS);
        SEEN.add(cluster);
        assertThat(cluster.topic(topic).partitions()).hasSize(1);
    }

    @EmbeddedCluster(lifetime = Lifetime.SHARED, topics = @Topic(name = "orders"))
    static class OrdersTestCase {

        @Test
        void meetsTheOther(Cluster cluster) throws Exception {
            meet(cluster, "orders");
        }
    }

    static class MoreOrdersTestCase extends OrdersTestCase {}

    @EmbeddedCluster(lifetime = Lifetime.SHARED, topics = @Topic(name = "payments"))
    static class PaymentsTestCase {

        @Test
        void meetsTheOther(Cluster cluster) throws Exception {
            meet(cluster, "payments");
        }
    }
}
