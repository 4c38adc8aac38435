package io.embeddedcluster.librarybugs;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;

/**
 * A shop sends each order once, with the default settings of the producer. Since Kafka 3.0, the documented default is an idempotent producer.
 *
 * <p>The broken release is idempotent only if the application sets {@code enable.idempotence} itself. So a retry stores a record twice.
 *
 * @see <a href="https://github.com/apache/kafka/pull/11691">KAFKA-13598</a>
 */
@Tag("soak")
@EmbeddedCluster(brokers = 3, topics = @Topic(name = "orders", config = "min.insync.replicas=2"))
class KafkaProducerDuplicatesTest {

    @ExploreTest
    void eachAcceptedOrderIsStoredOnce(Cluster cluster) throws InterruptedException {
        List<String> accepted = new ArrayList<>();
        try (Producer<String, String> shop =
                new KafkaProducer<>(cluster.clientProperties(), new StringSerializer(), new StringSerializer())) {
            for (String order : Orders.ALL) {
                if (place(shop, order)) {
                    accepted.add(order);
                }
            }
        }

        cluster.await()
                .until("the accepted orders are stored", () -> stored(cluster).containsAll(accepted));
        assertThat(stored(cluster)).doesNotHaveDuplicates();
    }

    private static boolean place(Producer<String, String> shop, String order) throws InterruptedException {
        try {
            shop.send(new ProducerRecord<>("orders", order)).get();
            return true;
        } catch (ExecutionException refused) {
            return false;
        }
    }

    private static List<String> stored(Cluster cluster) {
        return cluster.records("orders").stream()
                .flatMap(order -> order.valueText().stream())
                .toList();
    }
}
