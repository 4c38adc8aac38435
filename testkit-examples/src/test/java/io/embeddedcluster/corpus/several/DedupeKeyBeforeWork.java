package io.embeddedcluster.corpus.several;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.corpus.kafka.Clients;
import io.embeddedcluster.corpus.redis.Reconnecting;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import redis.clients.jedis.params.SetParams;

/**
 * The consumer sets a key in Redis against duplicates, and then ships. The twin sets the key afterwards.
 *
 * @see <a href="https://github.com/openmeterio/openmeter/pull/4902">openmeterio/openmeter#4902</a>
 *     The report differs: the excerpt does not say how the keys got there first.
 */
@EmbeddedCluster(topics = @Topic(name = "orders"))
@EmbeddedRedis(cluster = false, config = "appendonly=yes")
class DedupeKeyBeforeWork extends Entry {

    @ExploreTest
    void eachOrderIsShipped(World world, KafkaProducer<String, String> shop) {
        Effects<String> shipped = world.effects("shipped");
        world.application("shipper", 1, instance -> {
            KafkaConsumer<String, String> consumer = Clients.ofOrders(instance.properties());
            Reconnecting seen = new Reconnecting(instance);
            return new Worker(
                    () -> {
                        ConsumerRecords<String, String> orders = consumer.poll(Clients.POLL);
                        boolean isDone = orders.isEmpty()
                                || seen.attempt(redis -> orders.forEach(order -> {
                                    if (isWrong
                                            ? redis.set(
                                                            order.value(),
                                                            "",
                                                            SetParams.setParams()
                                                                    .nx())
                                                    != null
                                            : !redis.exists(order.value())) {
                                        shipped.by(instance).add(order.value());
                                        redis.set(order.value(), "");
                                    }
                                }));
                        if (isDone) {
                            Clients.commit(consumer, orders);
                        } else {
                            Clients.rewind(consumer, orders);
                        }
                    },
                    consumer,
                    seen);
        });

        ORDERS.forEach(order -> shop.send(new ProducerRecord<>("orders", order)));

        world.await().until("all orders are shipped", () -> shipped.count() >= ORDERS.size());
        shipped.check().atLeastOnce("orders");
    }
}
