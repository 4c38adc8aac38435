package io.embeddedcluster.rabbitmq;

import static io.embeddedcluster.rabbitmq.Clients.body;
import static io.embeddedcluster.rabbitmq.Clients.confirmed;
import static io.embeddedcluster.rabbitmq.Clients.consume;
import static io.embeddedcluster.rabbitmq.Clients.next;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.MessageProperties;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.World;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Each fault of an exploration does in a plain test what its story says. */
@EmbeddedRabbit(
        lifetime = Lifetime.METHOD,
        queues = {@RabbitQueue(name = "orders"), @RabbitQueue(name = "jobs", type = QueueType.CLASSIC)})
class RabbitMomentFaultsTest {

    /** {@return a connection to a node that does not lead a queue} */
    private static Connection beside(RabbitCluster rabbit, String queue) throws Exception {
        return Clients.connect(
                rabbit.node(rabbit.leaderOf(queue).id() % rabbit.nodes().size() + 1), Clients.LIMIT_MILLIS);
    }

    @Test
    void messageWithoutARouteIsConfirmedAndReturned(World world, RabbitCluster rabbit, Channel channel)
            throws Exception {
        List<String> returned = new CopyOnWriteArrayList<>();
        channel.addReturnListener(message -> returned.add(new String(message.getBody(), UTF_8)));
        channel.queueBind("orders", "amq.direct", "placed");
        channel.confirmSelect();
        world.faults().at("PUBLISH of exchange amq.direct").inject("lose-route");

        channel.basicPublish("amq.direct", "placed", true, null, "a coat".getBytes(UTF_8));
        channel.basicPublish("amq.direct", "placed", true, null, "a hat".getBytes(UTF_8));

        assertThat(channel.waitForConfirms(Clients.LIMIT_MILLIS)).isTrue();
        assertThat(returned).containsExactly("a coat");
        assertThat(rabbit.messages("orders")).containsExactly("a hat");
    }

    @Test
    void refusedMessageIsAFactUntilAClientPublishesItAgain(World world, RabbitCluster rabbit, Channel channel)
            throws Exception {
        world.history().start();
        world.faults().at("PUBLISH of queue orders").inject("nack");
        world.faults().at("PUBLISH of queue jobs").inject("nack");

        channel.basicPublish("", "orders", null, "a coat".getBytes(UTF_8));
        assertThat(confirmed(channel, "jobs", "a hat")).isFalse();

        assertThat(ClusterParts.of(rabbit).data().factsForCauses())
                .singleElement()
                .asString()
                .contains("refused message \"a coat\" on a channel without confirms");
        assertThat(confirmed(channel, "orders", "a coat")).isTrue();
        assertThat(ClusterParts.of(rabbit).data().factsForCauses())
                .singleElement()
                .asString()
                .contains("refused message \"a hat\" with a nack");
    }

    @Test
    void consumerTimeoutClosesOnlyTheChannelAndRequeuesItsMessage(World world, RabbitCluster rabbit, Channel channel)
            throws Exception {
        assertThat(confirmed(channel, "orders", "a coat")).isTrue();
        world.faults().at("ACK of queue orders").inject("time-out-consumer");

        channel.basicAck(next(consume(channel, "orders", false)).getEnvelope().getDeliveryTag(), false);

        rabbit.await().until("the channel is closed", () -> !channel.isOpen());
        assertThat(channel.getCloseReason()).hasMessageContaining("delivery acknowledgement on channel 1 timed out");
        Delivery again = next(consume(channel.getConnection().createChannel(), "orders", false));
        assertThat(again.getEnvelope().isRedeliver()).isTrue();
    }

    @Test
    void cancelledConsumerKeepsItsChannelAndItsMessageComesAgain(World world, RabbitCluster rabbit, Channel channel)
            throws Exception {
        assertThat(confirmed(channel, "jobs", "a coat")).isTrue();
        world.faults().at("MESSAGE of queue jobs").inject("cancel-consumer");
        AtomicBoolean isCancelled = new AtomicBoolean();

        channel.basicConsume("jobs", false, (tag, delivery) -> {}, tag -> isCancelled.set(true));

        rabbit.await().until("the consumer is cancelled", isCancelled::get);
        rabbit.await()
                .until(
                        "the queue has the message back",
                        () -> rabbit.queue("jobs").readyCount() == 1);
        assertThat(next(consume(channel, "jobs", false)).getEnvelope().isRedeliver())
                .isTrue();
        rabbit.check();
    }

    @Test
    void quorumQueueCannotLoseItsConsumer(World world, RabbitCluster rabbit, Channel channel) throws Exception {
        Fault fault = world.faults().at("MESSAGE of queue late").inject("cancel-consumer");
        channel.queueDeclare("late", true, false, false, Map.of("x-queue-type", "quorum"));
        assertThat(confirmed(channel, "late", "a coat")).isTrue();

        assertThat(body(next(consume(channel, "late", true)))).isEqualTo("a coat");

        assertThatThrownBy(fault::close).hasMessageContaining("(expected: a classic queue that is not exclusive)");
        assertThat(rabbit.queue("late").consumerCount()).isOne();
    }

    @Test
    void powerLossKeepsOnlyThePersistentMessage(World world, RabbitCluster rabbit) throws Exception {
        Fault fault = world.faults().at("PUBLISH of queue jobs").onCall(2).inject("lose-power");
        try (Connection connection = beside(rabbit, "jobs")) {
            Channel channel = connection.createChannel();
            assertThat(confirmed(channel, "jobs", "a coat")).isTrue();
            channel.basicPublish("", "jobs", MessageProperties.BASIC, "a hat".getBytes(UTF_8));
            assertThat(channel.waitForConfirms(Clients.LIMIT_MILLIS)).isTrue();
        }

        fault.close();

        assertThat(rabbit.messages("jobs")).containsExactly("a coat");
        rabbit.check();
    }

    @Test
    void publisherOfAnotherNodeSurvivesTheLossOfTheLeader(World world, RabbitCluster rabbit) throws Exception {
        int leader = rabbit.leaderOf("orders").id();
        world.faults().at("PUBLISH of queue orders").inject("lose-leader");
        try (Connection connection = beside(rabbit, "orders")) {
            assertThat(confirmed(connection.createChannel(), "orders", "a coat"))
                    .isTrue();
        }

        assertThat(rabbit.journal().entries())
                .anyMatch(entry ->
                        entry.kind().equals("node-down") && entry.detail().startsWith("peer=rabbit-" + leader));
        assertThat(rabbit.messages("orders")).containsExactly("a coat");
    }

    @Test
    void alarmBlocksThePublisherUntilItEnds(World world, RabbitCluster rabbit, Channel channel) throws Exception {
        AtomicBoolean isBlocked = new AtomicBoolean();
        channel.getConnection().addBlockedListener(reason -> isBlocked.set(true), () -> {});
        Fault fault = world.faults().at("PUBLISH of queue orders").inject("block-publishers");
        channel.confirmSelect();

        Clients.send(channel, "orders", "a coat", "a hat");

        rabbit.await().until("the publisher is blocked", isBlocked::get);
        fault.close();
        assertThat(channel.waitForConfirms(Clients.LIMIT_MILLIS)).isTrue();
    }

    @Test
    void instanceGetsAnAddressWithItsLogin(World world, RabbitCluster rabbit, Channel channel) throws Exception {
        BlockingQueue<Delivery> deliveries = new LinkedBlockingQueue<>();
        world.application("shipper", 1, instance -> {
            assertThat(instance.properties())
                    .containsEntry("rabbitmq.user", "guest")
                    .containsEntry("rabbitmq.password", "guest")
                    .containsEntry("rabbitmq.vhost", "/");
            ConnectionFactory factory = new ConnectionFactory();
            factory.setUri(instance.properties().getProperty("rabbitmq.uri"));
            Connection connection = factory.newConnection();
            connection
                    .createChannel()
                    .basicConsume("orders", true, (tag, delivery) -> deliveries.add(delivery), tag -> {});
            return connection;
        });

        assertThat(confirmed(channel, "orders", "a coat")).isTrue();

        assertThat(body(next(deliveries))).isEqualTo("a coat");
    }
}
