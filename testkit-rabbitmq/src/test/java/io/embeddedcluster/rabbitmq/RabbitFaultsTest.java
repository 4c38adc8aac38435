package io.embeddedcluster.rabbitmq;

import static io.embeddedcluster.rabbitmq.Clients.body;
import static io.embeddedcluster.rabbitmq.Clients.confirmed;
import static io.embeddedcluster.rabbitmq.Clients.consume;
import static io.embeddedcluster.rabbitmq.Clients.next;
import static io.embeddedcluster.rabbitmq.Clients.send;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.ShutdownSignalException;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.World;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The quorum queue begins on the first node, and the classic queue lives on the second node. */
@EmbeddedRabbit(
        queues = {@RabbitQueue(name = "orders"), @RabbitQueue(name = "local", type = QueueType.CLASSIC)},
        history = true,
        lifetime = Lifetime.METHOD)
class RabbitFaultsTest {

    private final List<Connection> connections = new ArrayList<>();

    private Channel at(ClusterNode node) throws Exception {
        Connection connection = Clients.connect(node, Clients.LIMIT_MILLIS);
        connections.add(connection);
        return connection.createChannel();
    }

    @AfterEach
    void closeConnections() {
        connections.forEach(connection -> connection.abort(1));
    }

    @Test
    void clientsOfAnotherNodeDoNotNoticeTheDeathOfTheLeader(RabbitCluster rabbit) throws Exception {
        Channel channel = at(rabbit.node(3));
        BlockingQueue<Delivery> deliveries = consume(channel, "orders", false);
        assertThat(confirmed(channel, "orders", "before")).isTrue();
        rabbit.leaderOf("orders").kill();
        assertThat(confirmed(channel, "orders", "after")).isTrue();
        assertThat(List.of(body(next(deliveries)), body(next(deliveries)))).containsExactly("before", "after");
        channel.basicAck(1, false);
        rabbit.await()
                .until(
                        "the queue has the acknowledgement",
                        () -> rabbit.messages("orders").equals(List.of("after")));
        assertThat(rabbit.check().isValid()).isTrue();
    }

    @Test
    void consumerOfTheInjectedFactoryRecoversFromTheDeathOfEachNode(RabbitCluster rabbit, ConnectionFactory factory)
            throws Exception {
        factory.setNetworkRecoveryInterval(20);
        BlockingQueue<Delivery> deliveries = consume(factory.newConnection().createChannel(), "orders", true);
        for (ClusterNode node : rabbit.nodes()) {
            node.kill();
            node.start();
            rabbit.await().isRecovered();
            rabbit.await()
                    .until("the consumer is back", () -> rabbit.queue("orders").consumerCount() == 1);
        }
        send(at(rabbit.node(1)), "orders", "a coat");
        assertThat(body(next(deliveries))).isEqualTo("a coat");
    }

    @Test
    void minorityConfirmsOnlyAfterTheHealing(RabbitCluster rabbit) throws Exception {
        Channel minority = at(rabbit.node(1));
        minority.confirmSelect();
        Fault split = rabbit.faults().isolate(rabbit.node(1));
        send(minority, "orders", "late");
        assertThat(confirmed(at(rabbit.node(3)), "orders", "early")).isTrue();
        assertThatThrownBy(() -> minority.waitForConfirms(1)).isInstanceOf(TimeoutException.class);
        split.close();
        assertThat(minority.waitForConfirms(Clients.LIMIT_MILLIS)).isTrue();
        assertThat(rabbit.messages("orders")).containsExactly("early", "late");
    }

    @Test
    void floodOfUnroutableMessagesHidesNoLoss(RabbitCluster rabbit) throws Exception {
        Channel channel = at(rabbit.node(1));
        channel.confirmSelect();
        for (int i = 0; i < 1_100; i++) {
            channel.basicPublish("", "nowhere", null, new byte[0]);
        }
        channel.basicPublish("", "local", null, "transient".getBytes(UTF_8));
        assertThat(channel.waitForConfirms(Clients.LIMIT_MILLIS)).isTrue();
        rabbit.node(2).powerLoss();
        rabbit.node(2).start();
        rabbit.await().isRecovered();

        assertThat(rabbit.history().findings())
                .hasSize(1_001)
                .last()
                .asString()
                .startsWith("lost-message: message \"transient\"");
    }

    @Test
    void classicQueueIsGoneWithItsNodeAndComesBackWithItsPersistentMessages(RabbitCluster rabbit) throws Exception {
        Channel channel = at(rabbit.node(1));
        channel.confirmSelect();
        channel.basicPublish("", "local", null, "transient".getBytes(UTF_8));
        assertThat(confirmed(channel, "local", "persistent")).isTrue();
        rabbit.node(2).powerLoss();
        assertThat(confirmed(channel, "local", "refused")).isFalse();
        rabbit.node(2).start();
        rabbit.await().isRecovered();
        assertThat(rabbit.messages("local")).containsExactly("persistent");
        assertThat(rabbit.check().summary()).contains("lost-message");
        assertThat(rabbit.history().findings()).singleElement().asString().contains("\"transient\"", "not persistent");
    }

    @Test
    void allMessagesSurviveAShutdownOfAllNodes(RabbitCluster rabbit) throws Exception {
        Channel channel = at(rabbit.node(1));
        assertThat(confirmed(channel, "orders", "a") && confirmed(channel, "local", "b"))
                .isTrue();
        rabbit.nodes().forEach(ClusterNode::shutdown);
        rabbit.await().until("the client has been told", () -> !channel.isOpen());
        assertThat(channel.getCloseReason()).hasMessageContaining("CONNECTION_FORCED");
        rabbit.nodes().forEach(ClusterNode::start);
        rabbit.await().isRecovered();
        assertThat(rabbit.messages("orders")).containsExactly("a");
        assertThat(at(rabbit.node(1)).basicGet("local", true).getEnvelope().isRedeliver())
                .isFalse();
    }

    @Test
    void lostConfirmLeadsToADuplicateThatTheCheckOfEffectsExplains(RabbitCluster rabbit, World world) throws Exception {
        Fault lost = rabbit.faults()
                .on(rabbit.node(1))
                .request(RabbitRequest.PUBLISH)
                .queue("orders")
                .once()
                .loseAnswer();
        assertThatThrownBy(() -> confirmed(at(rabbit.node(1)), "orders", "a coat"))
                .isInstanceOf(ShutdownSignalException.class);
        assertThat(confirmed(at(rabbit.node(1)), "orders", "a coat")).isTrue();
        Effects<String> shipped = world.effects("shipped");
        BlockingQueue<Delivery> deliveries = consume(at(rabbit.node(2)), "orders", true);
        shipped.add(body(next(deliveries)));
        shipped.add(body(next(deliveries)));
        assertThat(lost.timesFired()).isOne();
        assertThatThrownBy(() -> shipped.check().happenedOnceFor("orders"))
                .hasMessageContaining("it came into orders twice");
    }

    @Test
    void checkOfEffectsSaysWhyAQueueHasGivenUpAMessage(RabbitCluster rabbit, World world, Channel channel)
            throws Exception {
        channel.queueDeclare("short", true, false, false, Map.of("x-max-length", 1));
        assertThat(confirmed(channel, "short", "a coat", "a hat")).isTrue();
        Effects<String> shipped = world.effects("shipped");
        shipped.add(new String(channel.basicGet("short", true).getBody(), UTF_8));

        assertThatThrownBy(() -> shipped.check().happenedOnceFor("short"))
                .hasMessageContaining("a coat")
                .hasMessageContaining("short no longer has it, because the queue was full");
        assertThat(rabbit.history().findings())
                .noneMatch(finding -> finding.name().equals("redelivered-message"));
    }

    @Test
    void lostDeliveryAndLostAcknowledgementBringTheMessageAgain(RabbitCluster rabbit) throws Exception {
        assertThat(confirmed(at(rabbit.node(1)), "orders", "a coat")).isTrue();
        Fault ofDelivery = rabbit.faults().on(rabbit.node(2)).messages().once().loseMessage();
        Fault ofAck = rabbit.faults()
                .on(rabbit.node(3))
                .request(RabbitRequest.ACK)
                .queue("orders")
                .once()
                .loseRequest();
        // The reset can overtake the answer to the consumer's own request.
        Throwable unusedReset = catchThrowable(() -> consume(at(rabbit.node(2)), "orders", false));
        Channel second = at(rabbit.node(3));
        second.basicAck(next(consume(second, "orders", false)).getEnvelope().getDeliveryTag(), false);
        assertThat(next(consume(at(rabbit.node(1)), "orders", false))
                        .getProperties()
                        .getHeaders())
                .containsEntry("x-delivery-count", 2L);
        assertThat(List.of(ofDelivery.timesFired(), ofAck.timesFired())).containsOnly(1L);
    }

    @Test
    void alarmBlocksAPublisherUntilItEnds(RabbitCluster rabbit) throws Exception {
        Channel channel = at(rabbit.node(1));
        BlockingQueue<String> reasons = new LinkedBlockingQueue<>();
        channel.getConnection().addBlockedListener(reasons::add, () -> {});
        channel.confirmSelect();
        Fault memory = rabbit.faults().on(rabbit.node(1)).memoryAlarm();
        Fault disk = rabbit.faults().on(rabbit.node(1)).diskAlarm();
        send(channel, "orders", "a coat");
        assertThat(reasons.poll(Clients.LIMIT_MILLIS, TimeUnit.MILLISECONDS)).isEqualTo("low on disk & memory");
        assertThat(rabbit.messages("orders")).isEmpty();
        memory.close();
        disk.close();
        assertThat(channel.waitForConfirms(Clients.LIMIT_MILLIS)).isTrue();
    }

    @Test
    void lateAcknowledgementClosesTheChannel(RabbitCluster rabbit, Channel channel) throws Exception {
        String queue = channel.queueDeclare("", false, true, false, Map.of("x-consumer-timeout", 50))
                .getQueue();
        send(channel, queue, "a coat");
        consume(channel, queue, false);
        rabbit.await().until("the channel has closed", () -> !channel.isOpen());
        assertThat(channel.getCloseReason()).hasMessageContaining("delivery acknowledgement on channel 1 timed out");
    }

    @Test
    void checkNamesTheMessageThatAPlantedBugLoses(RabbitCluster rabbit, Channel channel) throws Exception {
        Fault bug = rabbit.faults().plant(RabbitBug.DROPS_MESSAGES_OF_CLOSED_CHANNELS);
        assertThat(confirmed(channel, "local", "a coat")).isTrue();
        channel.basicGet("local", false);
        channel.close();
        assertThat(bug.timesFired()).isOne();
        assertThatThrownBy(rabbit::check).hasMessageStartingWith("lost-message: message \"a coat\" was confirmed");
        at(rabbit.node(1)).queueDelete("local");
    }

    @Test
    void clientOfAmqpOnePointZeroIsRefusedWithTheRightStarter(RabbitCluster rabbit) throws Exception {
        try (Socket socket = new Socket(
                InetAddress.getLoopbackAddress(),
                Integer.parseInt(rabbit.node(1).address().split(":", 2)[1]))) {
            socket.getOutputStream().write("AMQP\3\1\0\0".getBytes(UTF_8));
            assertThat(socket.getInputStream().readAllBytes()).asString(UTF_8).isEqualTo("AMQP\0\0\11\1");
        }
        assertThat(rabbit.journal().entries())
                .anyMatch(entry -> entry.detail().contains("spring-boot-starter-rabbitmq"));
    }

    @Test
    void wrongQueueIsRefusedAtTheStart() {
        assertThatThrownBy(
                        RabbitCluster.builder().queue("q", QueueType.CLASSIC, Map.of("x-delivery-limit", "3"))::start)
                .hasMessageStartingWith("queue q: invalid arg 'x-delivery-limit'");
    }

    @Test
    void equalMessagesOfOnePublisherNeedOneEffectEach(World world, Channel channel) throws Exception {
        Effects<String> switched = world.effects("switched");
        assertThat(confirmed(channel, "orders", "ON", "OFF", "ON")).isTrue();
        List.of("ON", "OFF").forEach(switched::add);
        assertThatThrownBy(() -> switched.check().atLeastOnce("orders")).hasMessageStartingWith("missing-effect");

        switched.add("ON");
        switched.check().happenedOnceFor("orders");
    }

    @Test
    void reasonsFollowARejectedMessageAndAnUnacknowledgedMessage(RabbitCluster rabbit, World world, Channel channel)
            throws Exception {
        Effects<String> shipped = world.effects("shipped");
        channel.queueDeclare(
                "parcels",
                true,
                false,
                false,
                Map.of("x-dead-letter-exchange", "", "x-dead-letter-routing-key", "local"));
        assertThat(confirmed(channel, "parcels", "poison", "a hat")).isTrue();
        channel.basicReject(channel.basicGet("parcels", false).getEnvelope().getDeliveryTag(), false);
        channel.basicGet("parcels", false);
        rabbit.await()
                .until(
                        "the dead letter has come",
                        () -> !rabbit.messages("local").isEmpty());

        assertThatThrownBy(() -> shipped.check().atLeastOnce("parcels"))
                .hasMessageContaining("because a consumer has rejected it; an equal message also came into local");
        assertThat(ClusterParts.of(rabbit).data().factsForCauses())
                .containsExactly(
                        "consumers have rejected messages of queue parcels with requeue=false once",
                        "queue parcels has delivered message \"a hat\", and has no acknowledgement of it");
    }
}
