package io.embeddedcluster.rocketmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.embeddedcluster.rocketmq.junit.EmbeddedRocketMq;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.message.Message;
import org.junit.jupiter.api.Tag;

/** Correct applications whose clients keep their timers of half a minute. An exploration must report nothing. */
@Tag("explores")
@Tag("comparison")
@EmbeddedRocketMq(replicasPerGroup = 2, topics = "orders", config = "allAckInSyncStateSet=true")
class DefaultClientsTest {

    private static final List<String> ORDERS =
            IntStream.range(0, 8).mapToObj(number -> "order " + number).toList();

    private final Set<String> shipped = ConcurrentHashMap.newKeySet();

    @ExploreTest
    void instancesShipEachOrder(World world, DefaultMQProducer shop) throws Exception {
        order(shop);
        world.application(
                "shipper",
                2,
                instance -> shipper(
                        instance.properties().getProperty("rocketmq.namesrv.addr"),
                        instance.guard("shipped", shipped::add)));
        world.await().atMost(Duration.ofSeconds(45)).until("all orders are shipped", () -> shipped.containsAll(ORDERS));
    }

    @ExploreTest
    void plainConsumerShipsEachOrder(World world, RocketMqCluster rocket, DefaultMQProducer shop) throws Exception {
        Effects<String> effects = world.effects("shipped");
        order(shop);
        AutoCloseable shipper = shipper(rocket.nameServerAddress(), effects::add);
        try (shipper) {
            world.await()
                    .atMost(Duration.ofSeconds(45))
                    .until("all orders are shipped", () -> effects.count() >= ORDERS.size());
            effects.check().atLeastOnce("orders");
        }
    }

    private static void order(DefaultMQProducer shop) throws Exception {
        for (String order : ORDERS) {
            shop.send(new Message("orders", order.getBytes(UTF_8)));
        }
    }

    private static AutoCloseable shipper(String nameServers, Consumer<String> shipping) throws MQClientException {
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer("shipping");
        consumer.setNamesrvAddr(nameServers);
        consumer.subscribe("orders", "*");
        consumer.registerMessageListener((MessageListenerOrderly) (orders, context) -> {
            orders.forEach(order -> shipping.accept(new String(order.getBody(), UTF_8)));
            return ConsumeOrderlyStatus.SUCCESS;
        });
        consumer.start();
        return consumer::shutdown;
    }
}
