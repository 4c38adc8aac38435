package io.embeddedcluster.corpus.kafka;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.Properties;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** A consumer that must ship each order at least once. */
@EmbeddedCluster(topics = @Topic(name = "orders", partitions = 2))
abstract class Shipper extends Entry {

    abstract AutoCloseable start(Properties addresses, Consumer<String> shipping) throws Exception;

    // tag::readme[]
    @ExploreTest
    void eachOrderIsShipped(World world, KafkaProducer<String, String> shop) {
        Effects<String> shipped = world.effects("shipped");
        world.application("shipper", 1, instance -> start(instance.properties(), shipped.by(instance)));

        ORDERS.forEach(order -> shop.send(new ProducerRecord<>("orders", order, order)));

        world.await().until("all orders are shipped", () -> shipped.count() >= ORDERS.size());
        shipped.check().atLeastOnce("orders");
    }
    // end::readme[]
}
