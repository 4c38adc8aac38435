package io.embeddedcluster.corpus.kafka.registry;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import org.apache.kafka.clients.producer.KafkaProducer;

/** A consumer that must ship each order at least once, because no order is damaged. */
abstract class OrderShipper extends OrderReader {

    @ExploreTest
    void eachOrderIsShipped(World world, Cluster cluster, KafkaProducer<String, byte[]> shop) {
        Effects<String> shipped = world.effects("shipped");
        world.application("shipper", 1, instance -> start(instance.properties(), shipped.by(instance), skipped -> {}));

        placeOrders(cluster, shop);

        world.await().until("all orders are shipped", () -> shipped.count() >= ORDERS.size());
        shipped.check().atLeastOnce("orders");
    }
}
