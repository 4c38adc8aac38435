package io.embeddedcluster.published.second.billing;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.ClientConfig;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.test.context.SpringBootTest;

/** A test of an application of Spring Boot, which finds the cluster by itself. */
@SpringBootTest
@EmbeddedCluster(
        brokers = 3,
        topics = {
            @Topic(name = "orders", partitions = 3),
            @Topic(name = "invoices", partitions = 3),
            @Topic(name = "unbillable", partitions = 3)
        })
@Timeout(120)
class OrdersAreBilledOnceTest {

    @Test
    void eachOrderHasOneInvoiceAlthoughTheCoordinatorDies(
            Cluster cluster,
            KafkaProducer<String, String> shop,
            @ClientConfig({"group.id=accounting", "isolation.level=read_committed"})
                    KafkaConsumer<String, String> accounting) {
        placeOrders(shop, 0, 50);
        shop.send(new ProducerRecord<>("orders", "order-x", "for free"));
        cluster.await().group("billing").hasMembers(3);

        cluster.coordinatorOf("billing").kill();
        placeOrders(shop, 50, 100);

        cluster.await().group("billing").hasNoLag();
        Map<String, List<String>> written = read(accounting, 101);
        assertThat(written.get("invoices")).hasSize(100).doesNotHaveDuplicates();
        assertThat(written.get("unbillable")).containsExactly("order-x");
    }

    private static void placeOrders(KafkaProducer<String, String> shop, int from, int to) {
        IntStream.range(from, to).forEach(number -> shop.send(new ProducerRecord<>("orders", "order-" + number, "20")));
        shop.flush();
    }

    /** Reads until there are so many records and no more come, and returns their keys by topic. */
    private static Map<String, List<String>> read(KafkaConsumer<String, String> accounting, int count) {
        accounting.subscribe(List.of("invoices", "unbillable"));
        List<ConsumerRecord<String, String>> read = new ArrayList<>();
        ConsumerRecords<String, String> more;
        do {
            more = accounting.poll(Duration.ofMillis(500));
            more.forEach(read::add);
        } while (read.size() < count || !more.isEmpty());
        return read.stream()
                .collect(Collectors.groupingBy(
                        ConsumerRecord::topic, Collectors.mapping(ConsumerRecord::key, Collectors.toList())));
    }
}
