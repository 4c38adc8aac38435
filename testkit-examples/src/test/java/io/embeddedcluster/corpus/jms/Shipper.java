package io.embeddedcluster.corpus.jms;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.Instance;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import java.util.function.Consumer;

/** A consumer that must ship each order of a queue at least once. */
abstract class Shipper extends Entry {

    abstract AutoCloseable start(Instance instance, Consumer<String> shipping);

    @ExploreTest
    void eachOrderIsShipped(World world, ConnectionFactory shop) throws JMSException {
        Effects<String> shipped = world.effects("shipped");
        Clients.send(shop, false, "orders", ORDERS);
        world.application("shipper", 1, instance -> start(instance, shipped.by(instance)));

        world.await().until("all orders are shipped", () -> shipped.count() >= ORDERS.size());
        shipped.check().atLeastOnce("orders");
    }
}
