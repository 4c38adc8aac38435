package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fixture.OtherJvm;
import io.embeddedcluster.support.LiveHeap;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The heap that records on three replicas need. The cluster has a JVM of its own, so that other tests do not count. */
@Tag("slow")
class HeapOfRecordsTest {

    private static final int RECORD_BYTES = 1_000;
    private static final int TOPIC_BYTES = 30_000_000;

    @Test
    void replicasShareTheirRecordsAndFreeThemWithTheTopic() throws Exception {
        assertThat(OtherJvm.run(Program.class, List.of(), "-Xmx512m", "-XX:TieredStopAtLevel=1"))
                .contains("shared and freed");
    }

    static final class Program {

        private Program() {}

        public static void main(String[] arguments) {
            try (Cluster cluster =
                    Cluster.builder().brokers(3).topic("first", 1).start()) {
                produce(cluster, "first", RECORD_BYTES); // loads the client
                long before = LiveHeap.bytes();
                cluster.createTopic(TopicSpec.of("large", 1, 3));
                produce(cluster, "large", TOPIC_BYTES);
                assertThat(LiveHeap.bytes() - before).isBetween(TOPIC_BYTES * 8L / 10, TOPIC_BYTES * 13L / 10);

                cluster.deleteTopic("first"); // so that the followers stop to fetch
                cluster.deleteTopic("large");

                cluster.await()
                        .atMost(Duration.ofSeconds(20))
                        .until("the records are freed", () -> LiveHeap.bytes() - before < TOPIC_BYTES / 4);
                System.out.println("shared and freed");
            }
        }

        private static void produce(Cluster cluster, String topic, int bytes) {
            Properties properties = cluster.clientProperties();
            // The buffers of a producer can stay in the heap for a moment after it is closed.
            properties.setProperty("buffer.memory", "1048576");
            try (KafkaProducer<byte[], byte[]> producer =
                    new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer())) {
                for (int sent = 0; sent < bytes; sent += RECORD_BYTES) {
                    producer.send(new ProducerRecord<>(topic, new byte[RECORD_BYTES]));
                }
            }
        }
    }
}
