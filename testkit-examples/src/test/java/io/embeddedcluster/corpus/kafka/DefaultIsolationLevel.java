package io.embeddedcluster.corpus.kafka;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * The consumer reads a transactional topic with the default isolation level.
 *
 * @see <a href="https://github.com/spring-projects/spring-kafka/issues/1057">spring-projects/spring-kafka#1057</a>
 */
@EmbeddedCluster(topics = @Topic(name = "orders"))
class DefaultIsolationLevel extends Entry {

    @ExploreTest
    void onlyPlacedOrdersAreShipped(World world, Cluster cluster) {
        Effects<String> shipped = world.effects("shipped");
        KafkaConsumer<String, String> consumer = Clients.ofOrders(
                cluster.clientProperties(), "isolation.level=" + (isWrong ? "read_uncommitted" : "read_committed"));
        Worker shipper = new Worker(
                () -> {
                    ConsumerRecords<String, String> orders = consumer.poll(Clients.POLL);
                    orders.forEach(order -> shipped.add(order.value()));
                    Clients.commit(consumer, orders);
                },
                consumer);
        try (shipper;
                Transactions shop = new Transactions(cluster.clientProperties())) {
            long placedCount = ORDERS.stream()
                    .limit(3)
                    .filter(order -> shop.commit(producer -> producer.send(new ProducerRecord<>("orders", order))))
                    .count();

            cluster.await().until("the orders are shipped", () -> shipped.count() >= placedCount);
            shipped.check().atLeastOnce("orders");
        }
    }
}
