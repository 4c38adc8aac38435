package io.embeddedcluster.corpus.share;

import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** A share consumer that must ship each order at least once. Each poll accepts the records of the poll before it, which is the default. */
abstract class ShareShipper extends ShareEntry {

    abstract AutoCloseable start(KafkaShareConsumer<String, String> consumer, Consumer<String> shipping);

    @ExploreTest
    void eachOrderIsShipped(World world, KafkaProducer<String, String> shop) {
        Effects<String> shipped = world.effects("shipped");
        world.application(
                "shipper", 1, instance -> start(member(instance.properties(), "implicit"), shipped.by(instance)));

        ORDERS.forEach(order -> shop.send(new ProducerRecord<>("orders", order, order)));

        world.await().until("all orders are shipped", () -> shipped.count() >= ORDERS.size());
        shipped.check().atLeastOnce("orders");
    }
}
