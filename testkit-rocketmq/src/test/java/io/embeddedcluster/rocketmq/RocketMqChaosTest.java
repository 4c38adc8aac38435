package io.embeddedcluster.rocketmq;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.rocketmq.junit.EmbeddedRocketMq;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.Storm;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ChaosTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A correct application passes each storm, and the check raises no false alarm. */
@Tag("comparison")
class RocketMqChaosTest {

    /** A client that connects again can leave a second connection open, which keeps half of the queues until it expires. */
    private static final String SHORT_EXPIRY = "channelExpiredTimeout=5000";

    @ChaosTest(runs = 4, everyMillis = 100, shrinkSeconds = 0)
    @EmbeddedRocketMq(
            groups = 2,
            nameServers = 3,
            replicasPerGroup = 3,
            topics = "orders",
            config = {"allAckInSyncStateSet=true", "minInSyncReplicas=2", "flushDiskType=SYNC_FLUSH", SHORT_EXPIRY})
    void synchronousGroupsLoseNoOrder(Storm storm, World world, DefaultMQProducer shop, DefaultMQPushConsumer shipper)
            throws Exception {
        shipsWhile(() -> storm.lastsFor(10), world, shop, shipper);
    }

    @ChaosTest(runs = 4, everyMillis = 50, shrinkSeconds = 0)
    @EmbeddedRocketMq(replicasPerGroup = 2, topics = "orders")
    void defaultsBreakNoPromise(Storm storm, RocketMqCluster rocket, DefaultMQProducer shop) throws Exception {
        for (int number = 0; storm.lastsFor(10); number++) {
            boolean unusedIsConfirmed = send(shop, "order " + number);
        }
        // The storm can be over before any send has succeeded, and the check needs a stored message.
        rocket.await().until("a broker confirms an order", () -> send(shop, "last order"));

        assertThat(rocket.check().isValid()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"ADD_MEMBER", "EXPEL_MEMBER"})
    @EmbeddedRocketMq(topics = "orders", config = SHORT_EXPIRY)
    void faultsOfAGroupLoseNoOrder(
            ApplicationFault kind,
            RocketMqCluster rocket,
            World world,
            DefaultMQProducer shop,
            DefaultMQPushConsumer shipper)
            throws Exception {
        try (Fault schedule =
                rocket.faults().schedule(1).withApplicationFaults(kind).only(1).start()) {
            shipsWhile(() -> schedule.timesFired() < 2, world, shop, shipper);
        }

        assertThat(rocket.journal().entries()).anyMatch(entry -> entry.kind().equals("consumer-left"));
    }

    private static void shipsWhile(
            BooleanSupplier goesOn, World world, DefaultMQProducer shop, DefaultMQPushConsumer shipper)
            throws Exception {
        Effects<String> shipped = world.effects("shipped");
        Set<String> done = ConcurrentHashMap.newKeySet();
        shipper.subscribe("orders", "*");
        shipper.registerMessageListener((MessageListenerConcurrently) (orders, context) -> {
            orders.stream().map(order -> new String(order.getBody(), UTF_8)).forEach(order -> {
                shipped.add(order);
                done.add(order);
            });
            return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
        });
        shipper.start();
        List<String> placed = new ArrayList<>();
        world.await().atMost(Duration.ofMinutes(2)).until("the faults are over", () -> {
            String order = "order " + placed.size();
            return send(shop, order) && placed.add(order) && !goesOn.getAsBoolean();
        });

        world.await().atMost(Duration.ofMinutes(2)).until("all orders are shipped", () -> done.containsAll(placed));
        shipped.check().namedBy(order -> order.field("body")).atLeastOnce("orders");
        world.check();
    }

    private static boolean send(DefaultMQProducer shop, String order) {
        try {
            return shop.send(new Message("orders", order.getBytes(UTF_8)), 1_000)
                            .getSendStatus()
                    == SendStatus.SEND_OK;
        } catch (MQClientException | MQBrokerException | RemotingException | InterruptedException unknown) {
            return false;
        } catch (IllegalStateException noRoute) { // A fault of the name server has hit the first send.
            assertThat(noRoute).hasCauseInstanceOf(RemotingException.class);
            return false;
        }
    }
}
