package com.example.invoicing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

@EmbeddedCluster(
        brokers = 3,
        quorum = 3,
        topics = {
            @Topic(name = "orders", replicationFactor = 3, config = "min.insync.replicas=2"),
            @Topic(name = "invoices", partitions = 2, replicationFactor = 3, config = "min.insync.replicas=2")
        })
class InvoiceServiceTest {

    private static final List<String> ORDERS =
            IntStream.rangeClosed(1, 10).mapToObj(number -> "order-" + number).toList();

    @ExploreTest(seconds = 3600)
    void eachOrderGetsAnInvoice(World world, Cluster cluster, KafkaProducer<String, String> shop) {
        Effects<String> mailed = world.effects("mailed");
        world.application("invoicing", 1, instance -> InvoiceService.start(instance.properties(), mailed.by(instance)));

        ORDERS.forEach(order -> shop.send(new ProducerRecord<>("orders", order, order)));

        world.await().until("all invoices are mailed", () -> mailed.count() >= ORDERS.size());
        mailed.check().atLeastOnce("orders");
        assertEquals(
                Set.copyOf(ORDERS),
                cluster.records("invoices").stream()
                        .flatMap(invoice -> invoice.keyText().stream())
                        .collect(Collectors.toSet()));
    }
}
