package io.embeddedcluster.rabbitmq;

import static io.embeddedcluster.rabbitmq.Clients.body;
import static io.embeddedcluster.rabbitmq.Clients.confirmed;
import static io.embeddedcluster.rabbitmq.Clients.consume;
import static io.embeddedcluster.rabbitmq.Clients.next;
import static io.embeddedcluster.rabbitmq.Clients.send;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.Delivery;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.world.Lifetime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mirrored classic queues. The queue begins on the first node, and the client uses the third node. */
@EmbeddedRabbit(
        rabbitVersion = "3.13",
        config = "cluster_partition_handling=pause_minority",
        lifetime = Lifetime.METHOD)
class MirrorsTest {

    private final List<Connection> connections = new ArrayList<>();
    private RabbitCluster rabbit;
    private Channel channel;

    @BeforeEach
    void connect(RabbitCluster cluster) throws Exception {
        rabbit = cluster;
        channel = at(3);
    }

    @AfterEach
    void close() {
        connections.forEach(connection -> connection.abort(1));
    }

    private Channel at(int number) throws Exception {
        Connection connection = Clients.connect(rabbit.node(number), Clients.LIMIT_MILLIS);
        connections.add(connection);
        return connection.createChannel();
    }

    private int putPolicy(String settings) {
        String policy = "{'pattern': '', 'definition': {" + settings + "}}";
        return new Http(rabbit.managementUrl())
                .send("PUT", "policies/%2F/mirrors", policy.replace('\'', '"'))
                .status();
    }

    private void declareWith(String... bodies) throws Exception {
        Channel home = at(1);
        home.queueDeclare("orders", true, false, false, Map.of());
        assertThat(confirmed(home, "orders", bodies)).isTrue();
        channel.queueDeclare(); // afterwards, this node knows all earlier declarations
    }

    private void awaitMembers(int count) {
        rabbit.await()
                .until(
                        "the mirrors exist",
                        () -> rabbit.queue("orders").members().size() == count);
        rabbit.await().isRecovered();
    }

    private void awaitHome(int number) {
        rabbit.await()
                .until("the queue has moved", () -> rabbit.leaderOf("orders").id() == number);
    }

    @Test
    void mirrorsOnSeveralNodesNeedAMinorityThatPauses() {
        String policy = "{\"pattern\": \"\", \"definition\": {\"ha-mode\": \"all\"}}";
        try (RabbitCluster ignoring =
                        RabbitCluster.builder().rabbitVersion("3.13").start();
                RabbitCluster single =
                        RabbitCluster.builder().rabbitVersion("3.13").nodes(1).start()) {
            assertThat(new Http(ignoring.managementUrl())
                            .send("PUT", "policies/%2F/mirrors", policy)
                            .json()
                            .toString())
                    .contains("cluster_partition_handling=pause_minority");
            assertThat(new Http(single.managementUrl())
                            .send("PUT", "policies/%2F/mirrors", policy)
                            .status())
                    .isEqualTo(201);
        }
    }

    @Test
    void consumerGoesOnAtAMirrorWhichMarksAllMessages() throws Exception {
        putPolicy("'ha-mode': 'all'");
        declareWith("acknowledged", "held", "ready");
        channel.basicQos(1);
        BlockingQueue<Delivery> deliveries = consume(channel, "orders", false);
        channel.basicAck(next(deliveries).getEnvelope().getDeliveryTag(), false);
        next(deliveries);
        assertThat(confirmed(channel, "orders", "last")).isTrue();

        rabbit.node(1).kill();

        for (String expected : List.of("held", "ready", "last")) {
            Delivery delivery = next(deliveries);
            assertThat(body(delivery)).isEqualTo(expected);
            assertThat(delivery.getEnvelope().isRedeliver()).isTrue();
            channel.basicAck(delivery.getEnvelope().getDeliveryTag(), false);
        }
        assertThat(confirmed(channel, "orders", "new")).isTrue();
        assertThat(next(deliveries).getEnvelope().isRedeliver()).isFalse();
        rabbit.node(1).start();
        awaitMembers(3);
        assertThat(rabbit.leaderOf("orders").id()).isEqualTo(2);
        assertThat(rabbit.check().summary()).doesNotContain("lost-message");
    }

    @Test
    void consumerCanAskToBeCancelled() throws Exception {
        putPolicy("'ha-mode': 'exactly', 'ha-params': 2");
        declareWith();
        assertThat(rabbit.queue("orders").members()).hasSize(2);
        CompletableFuture<String> cancelled = new CompletableFuture<>();
        channel.basicConsume(
                "orders", true, Map.of("x-cancel-on-ha-failover", true), (tag, delivery) -> {}, cancelled::complete);

        rabbit.node(1).kill();

        assertThat(cancelled).succeedsWithin(Duration.ofMillis(Clients.LIMIT_MILLIS));
    }

    @ParameterizedTest
    @CsvSource({"manual, new", "automatic, old new"})
    void lateMirrorLosesConfirmedMessagesUnlessItSynchronises(String mode, String left) throws Exception {
        declareWith("old");
        putPolicy("'ha-mode': 'all', 'ha-sync-mode': '" + mode + "'");
        awaitMembers(3);
        assertThat(confirmed(channel, "orders", "new")).isTrue();

        rabbit.node(1).kill();

        awaitHome(2);
        assertThat(rabbit.messages("orders")).containsExactly(left.split(" ", -1));
        assertThat(rabbit.check().summary().contains("lost-message")).isEqualTo(mode.equals("manual"));
    }

    @ParameterizedTest
    @CsvSource({"always, true", "when-synced, false"})
    void mirrorWithoutAllMessagesCanLeaveTheQueueDown(String onFailure, boolean isShutdown) throws Exception {
        declareWith("old");
        putPolicy("'ha-mode': 'all', 'ha-promote-on-failure': '" + onFailure + "'");
        awaitMembers(3);

        if (isShutdown) {
            rabbit.node(1).shutdown();
        } else {
            rabbit.node(1).kill();
        }

        Http api = new Http(rabbit.managementUrl(rabbit.node(3)));
        rabbit.await()
                .until(
                        "the mirrors have given up",
                        () -> !api.get("queues/%2F/orders").object().has("slave_nodes"));
        assertThat(confirmed(channel, "orders", "refused")).isFalse();
        rabbit.node(1).start();
        rabbit.await().isRecovered();
        assertThat(rabbit.messages("orders")).containsExactly("old");
    }

    @Test
    void nodeThatIsCutOffConfirmsNothing() throws Exception {
        putPolicy("'ha-mode': 'all'");
        declareWith("early");
        Channel minority = at(1);
        minority.confirmSelect();
        Fault split = rabbit.faults().isolate(rabbit.node(1));
        send(minority, "orders", "cut off");
        awaitHome(2);
        split.close();

        assertThat(minority.waitForConfirms(Clients.LIMIT_MILLIS)).isFalse();
        awaitMembers(3);
        assertThat(rabbit.messages("orders")).containsExactly("early");
        rabbit.check();
    }

    @Test
    void wrongPolicyIsRefused() {
        assertThat(Stream.of(
                                "'ha-mode': 'some'",
                                "'ha-mode': 'exactly'",
                                "'ha-mode': 'all', 'ha-params': 2",
                                "'ha-sync-mode': 'manual'")
                        .map(this::putPolicy))
                .containsOnly(400);
    }
}
