package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.support.LiveHeap;
import io.embeddedcluster.support.OtherJvm;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Topics and lists of effects that are larger than the heap. Each cluster has a JVM of its own, which ends at an OutOfMemoryError. */
@Tag("slow")
class LargeTopicTest {

    private static final String DONE = "all is done";

    @Test
    void recordsLeaveTheHeapAndSurviveFaultsAndGoWithTheirTopic() throws Exception {
        assertThat(OtherJvm.run(LargerThanHeap.class, "-Xmx128m")).contains(DONE);
    }

    @Test
    void millionRecordsAreListedAndComparedWithTheirEffects() throws Exception {
        assertThat(OtherJvm.run(Million.class, "-Xmx256m")).contains(DONE);
    }

    @Test
    void withoutTemporaryFilesTheBrokersRefuseRecordsAndServeOn() throws Exception {
        assertThat(OtherJvm.run(NoFiles.class, "-Xmx128m", "-Djava.io.tmpdir=pom.xml/no-such-folder"))
                .containsSubsequence("the disks of the brokers are full", "no-such-folder", DONE);
    }

    static final class LargerThanHeap {

        private LargerThanHeap() {}

        public static void main(String[] arguments) {
            try (Cluster cluster =
                    Cluster.builder().brokers(3).topic("small", 1).start()) {
                produce(cluster, "small", 1_000, LargeTopicTest::kilobyte);
                assertThat(mappedBytes()).isZero();

                cluster.createTopic(TopicSpec.of("large", 2, 3));
                produce(cluster, "large", 300_000, LargeTopicTest::kilobyte);
                assertThat(mappedBytes()).as("the replicas share their files").isBetween(250_000_000L, 450_000_000L);

                cluster.broker(1).powerLoss();
                cluster.broker(1).start();
                cluster.await().isRecovered();
                cluster.check();
                assertThat(cluster.records("large").stream().map(CommittedRecord::serializedValueSize))
                        .hasSize(300_000)
                        .containsOnly(1_000);

                cluster.deleteTopic("small"); // so that the followers stop to fetch
                cluster.deleteTopic("large");
                cluster.await()
                        .atMost(Duration.ofSeconds(20))
                        .until("the records are freed", () -> LiveHeap.bytes() + mappedBytes() < 50_000_000);
                System.out.println(DONE);
            }
        }

        private static long mappedBytes() {
            return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                    .filter(pool -> pool.getName().equals("mapped"))
                    .mapToLong(BufferPoolMXBean::getMemoryUsed)
                    .sum();
        }
    }

    static final class Million {

        private static final int COUNT = 1_000_000;

        private Million() {}

        public static void main(String[] arguments) {
            try (Cluster cluster = Cluster.builder().topic("orders", 1).start();
                    World world = World.of(cluster)) {
                Effects<String> accepted = world.effects("accepted");
                Effects<String> shipped = world.effects("shipped");
                produce(cluster, "orders", COUNT, Million::order);
                List<CommittedRecord> records = cluster.records("orders");
                assertThat(records).hasSize(COUNT);
                assertThat(records.indexOf(records.get(700_000))).isEqualTo(700_000);

                IntStream.range(0, COUNT).mapToObj(Million::order).forEach(accepted);
                records.stream()
                        .filter(record -> record.offset() != 800_000)
                        .forEach(record -> shipped.add(record.valueText().orElseThrow()));
                shipped.add(order(900_000));

                assertThatThrownBy(() -> shipped.check().happenedOnceFor(accepted))
                        .hasMessageContainingAll("missing-effect", "order-800000", "doubled-effect", "order-900000");
                assertThatThrownBy(() -> shipped.check().happenedOnceFor("orders"))
                        .hasMessageContainingAll("missing-effect", "order-800000", "doubled-effect", "order-900000");
                shipped.add(order(800_000));
                shipped.check().atLeastOnce(accepted);
                shipped.check().atLeastOnce("orders");
                System.out.println(DONE);
            }
        }

        private static String order(int number) {
            return ("order-" + number + ".".repeat(100)).substring(0, 100);
        }
    }

    static final class NoFiles {

        private NoFiles() {}

        public static void main(String[] arguments) {
            try (Cluster cluster = Cluster.builder().topic("large", 1).start()) {
                assertThatThrownBy(() -> produce(cluster, "large", 300_000, LargeTopicTest::kilobyte))
                        .hasCauseInstanceOf(KafkaStorageException.class);

                cluster.deleteTopic("large");
                cluster.createTopic(TopicSpec.of("next", 1, 1));
                produce(cluster, "next", 1_000, LargeTopicTest::kilobyte);
                assertThat(cluster.records("next")).hasSize(1_000);
                System.out.println(DONE);
            }
        }
    }

    private static String kilobyte(int number) {
        return (number + ".".repeat(1_000)).substring(0, 1_000);
    }

    private static void produce(Cluster cluster, String topic, int count, IntFunction<String> values) {
        Properties properties = cluster.clientProperties();
        properties.setProperty("buffer.memory", "4000000");
        properties.setProperty("retries", "3");
        AtomicReference<Exception> failure = new AtomicReference<>();
        KafkaProducer<String, String> producer =
                new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
        for (int i = 0; i < count && failure.get() == null; i++) {
            producer.send(
                    new ProducerRecord<>(topic, values.apply(i)), (sent, error) -> failure.compareAndSet(null, error));
        }
        producer.close(failure.get() == null ? Duration.ofSeconds(30) : Duration.ZERO);
        if (failure.get() != null) {
            throw new IllegalStateException(failure.get());
        }
    }
}
