package io.embeddedcluster.corpus.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.MessageProperties;
import io.embeddedcluster.corpus.Disguise;
import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.Instance;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.function.Consumer;

/** A consumer that must ship each order of a queue at least once. */
abstract class Shipper extends Entry {

    abstract AutoCloseable start(Instance instance, Consumer<String> shipping) throws Exception;

    @ExploreTest
    void eachOrderIsShipped(World world, Channel shop) throws Throwable {
        Effects<String> shipped = world.effects("shipped");
        place(shop);
        world.application("shipper", 1, instance -> start(instance, shipped.by(instance)));

        Disguise.present().await(world.await(), "all orders are shipped", () -> shipped.count() >= ORDERS.size());
        shipped.check().atLeastOnce("orders");
    }

    static void place(Channel shop) throws Exception {
        shop.confirmSelect();
        for (String order : ORDERS) {
            shop.basicPublish("", "orders", MessageProperties.PERSISTENT_BASIC, order.getBytes(UTF_8));
        }
        shop.waitForConfirmsOrDie(30_000);
    }
}
