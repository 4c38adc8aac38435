package io.embeddedcluster.corpus.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.MessageProperties;
import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.world.Instance;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** A shop that must pass each order of its outbox on to a correct shipper. Each mistake leaves out one of the shop's three precautions. */
abstract class Shop extends Entry {

    boolean waitsForConfirms() {
        return true;
    }

    boolean isMandatory() {
        return true;
    }

    AMQP.BasicProperties properties() {
        return MessageProperties.PERSISTENT_BASIC;
    }

    @ExploreTest
    void eachOrderIsShipped(World world, Channel admin) throws IOException {
        Queue<String> outbox = new ConcurrentLinkedQueue<>(ORDERS);
        Set<String> shipped = ConcurrentHashMap.newKeySet();
        admin.exchangeDeclare("shop", "direct", true);
        admin.queueBind("orders", "shop", "placed");
        world.application("shipper", 1, instance -> {
            Consumer<String> shipping = instance.guard("shipped", shipped::add);
            return Listener.start(instance, false, (channel, tag, order) -> {
                work(20);
                shipping.accept(order);
                channel.basicAck(tag, false);
            });
        });
        world.application("shop", 1, instance -> start(instance, outbox));

        world.await().until("all orders are shipped", () -> shipped.containsAll(ORDERS));
    }

    private Worker start(Instance instance, Queue<String> outbox) {
        Consumer<String> sent = instance.guard("sent", outbox::remove);
        AtomicBoolean isRefused = new AtomicBoolean();
        Reconnecting client = new Reconnecting(instance, channel -> {
            channel.addReturnListener(returned -> isRefused.set(true));
            if (waitsForConfirms()) {
                // waitForConfirms of amqp-client can miss a nack that arrives just as it begins.
                channel.addConfirmListener((tag, multiple) -> {}, (tag, multiple) -> isRefused.set(true));
                channel.confirmSelect();
            }
        });
        return new Worker(
                () -> client.attempt(channel -> {
                    work(5);
                    String order = outbox.peek();
                    if (order != null) {
                        isRefused.set(false);
                        channel.basicPublish(
                                "shop", "placed", isMandatory(), properties(), order.getBytes(StandardCharsets.UTF_8));
                        if ((!waitsForConfirms() || channel.waitForConfirms(2_000)) && !isRefused.get()) {
                            sent.accept(order);
                        }
                    }
                }),
                client);
    }
}
