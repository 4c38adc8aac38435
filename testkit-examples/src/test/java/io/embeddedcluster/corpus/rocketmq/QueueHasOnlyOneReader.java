package io.embeddedcluster.corpus.rocketmq;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.rocketmq.junit.EmbeddedRocketMq;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.client.producer.DefaultMQProducer;

/**
 * The shipper believes that its group gets each order once, because each queue has one consumer. The twin stores only the first parcel of an order.
 *
 * @see <a href="https://github.com/WeBankFinTech/DeFiBus/issues/46">WeBankFinTech/DeFiBus#46</a>
 */
@EmbeddedRocketMq(topics = "orders")
class QueueHasOnlyOneReader extends Entry {

    @ExploreTest
    void eachOrderIsShippedOnce(World world, DefaultMQProducer shop) throws Exception {
        Effects<String> shipped = world.effects("shipped");
        Set<String> parcels = ConcurrentHashMap.newKeySet();
        for (String order : ORDERS) {
            shop.send(Clients.order(order));
        }
        world.application(
                "shipper",
                2,
                instance -> Clients.shipper(instance, instance.guard("stored", order -> {
                    if (parcels.add(order) || isWrong) {
                        shipped.add(order);
                    }
                })));
        world.await().atMost(Clients.PATIENCE).until("all orders are shipped", () -> shipped.count() >= ORDERS.size());
        shipped.check().happenedOnceFor("orders");
    }
}
