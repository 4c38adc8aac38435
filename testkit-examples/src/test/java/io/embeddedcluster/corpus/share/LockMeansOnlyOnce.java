package io.embeddedcluster.corpus.share;

import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.corpus.kafka.Clients;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Two instances trust that a locked record goes to no other member, and charge each record that they get.
 * But a record comes again if its lock ends before the broker has the acknowledgement. The twin gives each payment a unique key.
 *
 * @see <a href="https://github.com/pnp/copilot-adoption-bot/issues/28">pnp/copilot-adoption-bot#28</a>
 *     The report differs: a queue of Azure, whose visibility timeout is the lock.
 */
class LockMeansOnlyOnce extends ShareEntry {

    @ExploreTest
    void eachOrderIsChargedOnce(World world, KafkaProducer<String, String> shop) {
        Effects<String> charged = world.effects("charged");
        Set<String> keys = ConcurrentHashMap.newKeySet();
        world.application("payments", 2, instance -> {
            Consumer<String> bank = instance.guard("paid", order -> {
                if (keys.add(order) || isWrong) {
                    charged.add(order);
                }
            });
            KafkaShareConsumer<String, String> consumer = member(instance.properties(), "explicit");
            return new Worker(
                    () -> consumer.poll(Clients.POLL).forEach(order -> {
                        bank.accept(order.value());
                        consumer.acknowledge(order, AcknowledgeType.ACCEPT);
                    }),
                    consumer);
        });

        ORDERS.forEach(order -> shop.send(new ProducerRecord<>("orders", order, order)));

        world.await()
                .until(
                        "all orders are charged",
                        () -> keys.size() == ORDERS.size() && charged.count() >= ORDERS.size());
        charged.check().happenedOnceFor("orders");
    }
}
