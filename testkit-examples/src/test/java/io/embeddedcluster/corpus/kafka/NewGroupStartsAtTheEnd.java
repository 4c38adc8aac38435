package io.embeddedcluster.corpus.kafka;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * The consumer keeps the default {@code auto.offset.reset=latest}.
 *
 * @see <a href="https://github.com/skroutz/rafka/issues/52">skroutz/rafka#52</a>
 */
@EmbeddedCluster(topics = @Topic(name = "orders"))
class NewGroupStartsAtTheEnd extends Entry {

    @ExploreTest
    void eachOrderIsShipped(World world, KafkaProducer<String, String> shop) {
        Effects<String> shipped = world.effects("shipped");
        AtomicBoolean isReady = new AtomicBoolean();
        world.application("shipper", 1, instance -> {
            KafkaConsumer<String, String> consumer =
                    Clients.ofOrders(instance.properties(), "auto.offset.reset=" + (isWrong ? "latest" : "earliest"));
            return new Worker(
                    () -> {
                        ConsumerRecords<String, String> orders = consumer.poll(Clients.POLL);
                        consumer.assignment().forEach(partition -> isReady.set(consumer.position(partition) >= 0));
                        orders.forEach(order -> shipped.by(instance).add(order.value()));
                        Clients.commit(consumer, orders);
                    },
                    consumer);
        });
        world.await().until("the shipper is ready", isReady::get);

        ORDERS.forEach(order -> shop.send(new ProducerRecord<>("orders", order)));

        world.await().until("all orders are shipped", () -> shipped.count() >= ORDERS.size());
        shipped.check().atLeastOnce("orders");
    }
}
