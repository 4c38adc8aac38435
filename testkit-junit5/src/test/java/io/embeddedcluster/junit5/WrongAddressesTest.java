package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.engine.process.ChildProcesses;
import io.embeddedcluster.support.ExplorationFiles;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.Instance;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** An exploration refuses an instance whose clients bypass its ports. */
@Timeout(300)
@Tag("explores")
@Tag("comparison")
class WrongAddressesTest {

    private static final String REFUSAL = "a client of shipper-1 connects directly to the cluster of ";

    private static List<String> failures(Class<?> testCase) {
        return EngineTestKit.engine("junit-jupiter")
                .configurationParameter("embeddedcluster.explore.workers", "0")
                .selectors(selectClass(ExplorationFiles.forget(testCase)))
                .execute()
                .allEvents()
                .failed()
                .stream()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class)
                        .getThrowable()
                        .orElseThrow()
                        .toString())
                .toList();
    }

    @Test
    void instanceWithTheAddressesOfTheClusterIsRefusedByName() {
        assertThat(failures(WrongTestCase.class)).singleElement().asString().contains(REFUSAL, "instance.properties()");
    }

    @Test
    void consumerIsRefusedAlthoughTheProducerOfItsInstanceIsRight() {
        assertThat(failures(HalfWrongTestCase.class)).singleElement().asString().contains(REFUSAL);
    }

    @Test
    void producerIsRefusedAlthoughTheConsumerOfItsInstanceIsRight() {
        assertThat(failures(WrongProducerTestCase.class))
                .singleElement()
                .asString()
                .contains(REFUSAL);
    }

    @Test
    void processWithTheAddressOfTheClusterIsRefusedByName() {
        assertThat(failures(ProcessTestCase.class)).singleElement().asString().contains(REFUSAL);
    }

    @Test
    void instancesThatUseTheirPortsOrNoSystemAreExplored() {
        assertThat(failures(RightTestCase.class)).noneMatch(failure -> failure.contains("connects directly"));
    }

    private static AutoCloseable consume(String servers, Consumer<String> work) {
        AtomicBoolean isClosed = new AtomicBoolean();
        Thread thread = new Thread(() -> {
            try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                    Map.of("bootstrap.servers", servers, "auto.offset.reset", "earliest"),
                    new StringDeserializer(),
                    new StringDeserializer())) {
                consumer.assign(List.of(new TopicPartition("orders", 0)));
                while (!isClosed.get()) {
                    consumer.poll(Duration.ofMillis(50)).forEach(record -> work.accept(record.value()));
                }
            }
        });
        thread.start();
        return () -> {
            isClosed.set(true);
            thread.join();
        };
    }

    private static KafkaProducer<String, String> producer(Instance instance) {
        KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", instance.properties().get("bootstrap.servers")),
                new StringSerializer(),
                new StringSerializer());
        assertThat(producer.partitionsFor("orders")).isNotEmpty();
        return producer;
    }

    private static void order(World world, KafkaProducer<String, String> shop, Effects<String> shipped)
            throws Exception {
        shop.send(new ProducerRecord<>("orders", "a coat")).get();
        world.await().until("the coat is shipped", () -> shipped.count() > 0);
    }

    @EmbeddedCluster(topics = @Topic(name = "orders", partitions = 1))
    static class WrongTestCase {
        @ExploreTest
        void test(World world, Cluster cluster, KafkaProducer<String, String> shop) throws Exception {
            Effects<String> shipped = world.effects("shipped");
            world.application("shipper", 1, instance -> consume(cluster.bootstrapServers(), shipped.by(instance)::add));
            order(world, shop, shipped);
        }
    }

    @EmbeddedCluster(topics = @Topic(name = "orders", partitions = 1))
    static class HalfWrongTestCase {
        @ExploreTest
        void test(World world, Cluster cluster, KafkaProducer<String, String> shop) throws Exception {
            Effects<String> shipped = world.effects("shipped");
            world.application("shipper", 1, instance -> {
                KafkaProducer<String, String> producer = producer(instance);
                AutoCloseable consumer = consume(cluster.bootstrapServers(), shipped.by(instance)::add);
                return () -> {
                    consumer.close();
                    producer.close();
                };
            });
            order(world, shop, shipped);
        }
    }

    @EmbeddedCluster(topics = {@Topic(name = "orders", partitions = 1), @Topic(name = "parcels", partitions = 1)})
    static class WrongProducerTestCase {

        @ExploreTest(seconds = 1)
        void test(World world, Cluster cluster, KafkaProducer<String, String> shop) throws Exception {
            Effects<String> shipped = world.effects("shipped");
            world.application(
                    "shipper",
                    1,
                    instance -> consume((String) instance.properties().get("bootstrap.servers"), order -> {
                        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                                Map.of("bootstrap.servers", cluster.bootstrapServers()),
                                new StringSerializer(),
                                new StringSerializer())) {
                            Future<?> unusedResult = producer.send(new ProducerRecord<>("parcels", order));
                        }
                        shipped.by(instance).add(order);
                    }));
            order(world, shop, shipped);
        }
    }

    /** Reads the address of the brokers from its argument. */
    static final class Shipper {
        private Shipper() {}

        public static void main(String[] arguments) {
            AutoCloseable unusedConsumer = consume(arguments[0], order -> {
                try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", arguments[0]), new StringSerializer(), new StringSerializer())) {
                    Future<?> unusedResult = producer.send(new ProducerRecord<>("parcels", order));
                }
            });
        }
    }

    @EmbeddedCluster(topics = {@Topic(name = "orders", partitions = 1), @Topic(name = "parcels", partitions = 1)})
    static class ProcessTestCase {
        @ExploreTest
        void test(World world, Cluster cluster, KafkaProducer<String, String> shop) throws Exception {
            String java = ChildProcesses.java();
            world.process(
                    "shipper",
                    1,
                    new ProcessBuilder(
                            java,
                            "-cp",
                            System.getProperty("java.class.path"),
                            Shipper.class.getName(),
                            cluster.bootstrapServers()));
            shop.send(new ProducerRecord<>("orders", "a coat")).get();
            world.await()
                    .until(
                            "the coat is shipped",
                            () -> !cluster.records("parcels").isEmpty());
        }
    }

    /** Only the test consumes. One instance has a producer, and another instance has only effects. */
    @EmbeddedCluster(topics = @Topic(name = "orders", partitions = 1))
    static class RightTestCase {
        @ExploreTest(
                seconds = 1,
                except = {"kill", "pause", "restart"})
        void test(World world, Cluster cluster, KafkaProducer<String, String> shop) throws Exception {
            Effects<String> shipped = world.effects("shipped");
            world.application("mailer", 1, WrongAddressesTest::producer);
            Instance shipper =
                    world.application("shipper", 1, instance -> () -> {}).instance(1);
            AutoCloseable reader = consume(cluster.bootstrapServers(), shipped.by(shipper)::add);
            try (reader) {
                order(world, shop, shipped);
            }
        }
    }
}
