package io.embeddedcluster.corpus.kafka;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * The application writes a row inside a Kafka transaction, as if an abort undid the row. The twin's table has a unique key.
 *
 * @see <a href="https://github.com/spring-projects/spring-kafka/issues/489">spring-projects/spring-kafka#489</a>
 *     The report differs: the row is left over; no duplicate is reported.
 */
@EmbeddedCluster(topics = {@Topic(name = "orders"), @Topic(name = "parcels")})
class RowInsideTransaction extends Entry {

    @ExploreTest
    void eachOrderIsBookedOnce(World world, Cluster cluster, KafkaProducer<String, String> shop) {
        Effects<String> booked = world.effects("booked");
        Set<String> table = ConcurrentHashMap.newKeySet();
        KafkaConsumer<String, String> consumer = Clients.ofOrders(cluster.clientProperties());
        Transactions transactions = new Transactions(cluster.clientProperties());
        Worker packer = new Worker(
                () -> {
                    ConsumerRecords<String, String> orders = consumer.poll(Clients.POLL);
                    if (!orders.isEmpty()
                            && !transactions.commit(producer -> {
                                orders.forEach(order -> {
                                    producer.send(new ProducerRecord<>("parcels", order.value()));
                                    if (table.add(order.value()) || isWrong) {
                                        booked.add(order.value());
                                    }
                                });
                                producer.sendOffsetsToTransaction(
                                        Clients.offsetsAfter(orders), consumer.groupMetadata());
                            })) {
                        Clients.rewind(consumer, orders);
                    }
                },
                consumer,
                transactions);
        try (packer) {
            ORDERS.forEach(order -> shop.send(new ProducerRecord<>("orders", order)));
            cluster.await()
                    .until(
                            "all orders are packed",
                            () -> cluster.records("parcels").size() >= ORDERS.size());
        }

        booked.check().happenedOnceFor("orders");
    }
}
