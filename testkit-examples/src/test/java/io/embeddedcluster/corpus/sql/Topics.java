package io.embeddedcluster.corpus.sql;

import io.embeddedcluster.Cluster;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** The input of the applications in the topic {@code orders}, and their output in the topic {@code events}. */
final class Topics {

    private Topics() {}

    /** Sends the orders to the partitions in turn. */
    static void place(KafkaProducer<String, String> shop, List<String> orders) throws InterruptedException {
        place(shop, orders, Duration.ZERO);
    }

    static void place(KafkaProducer<String, String> shop, List<String> orders, Duration pause)
            throws InterruptedException {
        int partitionCount = shop.partitionsFor("orders").size();
        for (int index = 0; index < orders.size(); index++) {
            String order = orders.get(index);
            shop.send(new ProducerRecord<>("orders", index % partitionCount, order, order));
            Thread.sleep(pause.toMillis());
        }
    }

    static List<String> events(Cluster kafka) {
        return kafka.records("events").stream()
                .flatMap(event -> event.valueText().stream())
                .toList();
    }
}
