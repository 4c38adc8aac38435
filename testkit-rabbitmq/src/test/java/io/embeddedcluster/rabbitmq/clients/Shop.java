package io.embeddedcluster.rabbitmq.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.rabbitmq.QueueView;
import io.embeddedcluster.rabbitmq.RabbitCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** An application that publishes orders to the queue {@code orders} with confirms, and consumes them. */
abstract class Shop {

    private static final int ORDERS_IN_A_BATCH = 10;

    final Set<String> confirmed = ConcurrentHashMap.newKeySet();
    final Set<String> shipped = ConcurrentHashMap.newKeySet();
    private final List<String> placed = new ArrayList<>();

    /** Hands an order to the publisher, and does not wait for its confirm. */
    abstract void place(String order) throws IOException;

    /**
     * Kills each node in turn while orders are on their way. The shop must do all its work while the node is down.
     *
     * @param consumerCount the consumers that the shop has while all nodes run
     */
    final void assertWorksThroughTheDeathOfEachNode(RabbitCluster rabbit, int consumerCount) throws IOException {
        for (ClusterNode node : rabbit.nodes()) {
            placeBatch();
            awaitWork(rabbit, "before the death of " + node.name());
            await(
                    rabbit,
                    "the shop has all its consumers",
                    () -> rabbit.queue("orders").consumerCount() == consumerCount);

            placeBatch();
            node.kill();
            placeBatch();
            awaitWork(rabbit, "without " + node.name());

            node.start();
            rabbit.await().isRecovered();
        }
        await(rabbit, "the queue is empty, and the shop has all its consumers", () -> {
            QueueView orders = rabbit.queue("orders");
            return orders.readyCount() + orders.unacknowledgedCount() == 0 && orders.consumerCount() == consumerCount;
        });
        assertThat(shipped).containsExactlyInAnyOrderElementsOf(placed);
        rabbit.check();
    }

    private void placeBatch() throws IOException {
        for (int i = 0; i < ORDERS_IN_A_BATCH; i++) {
            String order = "order-" + placed.size();
            placed.add(order);
            place(order);
        }
    }

    private void awaitWork(RabbitCluster rabbit, String when) {
        await(rabbit, "all orders are confirmed " + when, () -> confirmed.containsAll(placed));
        await(rabbit, "all orders are shipped " + when, () -> shipped.containsAll(placed));
    }

    private static void await(RabbitCluster rabbit, String what, BooleanSupplier condition) {
        rabbit.await().atMost(Duration.ofMinutes(1)).until(what, condition);
    }
}
