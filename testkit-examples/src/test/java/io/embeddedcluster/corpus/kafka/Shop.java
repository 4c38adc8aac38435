package io.embeddedcluster.corpus.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.corpus.Disguise;
import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** A producer that must store each order once if it has accepted the order. */
@EmbeddedCluster(brokers = 3, topics = @Topic(name = "orders", config = "min.insync.replicas=2"))
abstract class Shop extends Entry {

    String[] settings() {
        return new String[0];
    }

    /** {@return whether the shop has accepted the order} */
    boolean place(KafkaProducer<String, String> producer, ProducerRecord<String, String> order)
            throws InterruptedException {
        try {
            producer.send(order).get();
            return true;
        } catch (ExecutionException refused) {
            return false;
        }
    }

    String topic() {
        return "orders";
    }

    @ExploreTest
    void eachAcceptedOrderIsStoredOnce(Cluster cluster) throws Throwable {
        List<String> accepted = new ArrayList<>();
        try (KafkaProducer<String, String> producer = Clients.producer(cluster.clientProperties(), settings())) {
            for (String order : ORDERS) {
                if (place(producer, new ProducerRecord<>(topic(), order))) {
                    accepted.add(order);
                }
            }
        }

        cluster.await().isRecovered();
        Disguise.present()
                .await(
                        cluster.await(),
                        "the accepted orders are stored",
                        () -> stored(cluster).containsAll(accepted));
        Disguise.present().verify(() -> assertThat(stored(cluster)).doesNotHaveDuplicates());
    }

    private List<String> stored(Cluster cluster) {
        return cluster.records(topic()).stream()
                .flatMap(order -> order.valueText().stream())
                .toList();
    }
}
