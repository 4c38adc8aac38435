package io.embeddedcluster.corpus.kafka;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Two instances bill each record that they get. The twin's table of bills has a unique key.
 *
 * @see <a href="https://github.com/dpkp/kafka-python/issues/1589">dpkp/kafka-python#1589</a>
 */
@EmbeddedCluster(topics = @Topic(name = "orders", partitions = 2))
class RecordComesOnlyOnce extends Entry {

    @ExploreTest
    void eachOrderIsBilledOnce(World world, KafkaProducer<String, String> shop) {
        Effects<String> billed = world.effects("billed");
        Set<String> table = ConcurrentHashMap.newKeySet();
        world.application("billing", 2, instance -> {
            Consumer<String> insert = instance.guard("inserted", order -> {
                if (table.add(order) || isWrong) {
                    billed.add(order);
                }
            });
            KafkaConsumer<String, String> consumer =
                    Clients.ofOrders(instance.properties(), "heartbeat.interval.ms=200");
            return new Worker(
                    () -> {
                        ConsumerRecords<String, String> orders = consumer.poll(Clients.POLL);
                        orders.forEach(order -> insert.accept(order.value()));
                        Clients.commit(consumer, orders);
                    },
                    consumer);
        });

        ORDERS.forEach(order -> shop.send(new ProducerRecord<>("orders", order, order)));

        world.await()
                .until("all orders are billed", () -> table.size() == ORDERS.size() && billed.count() >= ORDERS.size());
        billed.check().happenedOnceFor("orders");
    }
}
