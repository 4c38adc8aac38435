package io.embeddedcluster.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.http.client.Client;
import com.rabbitmq.http.client.ClientParameters;
import com.rabbitmq.http.client.GetAckMode;
import com.rabbitmq.http.client.GetEncoding;
import com.rabbitmq.http.client.domain.BindingInfo;
import com.rabbitmq.http.client.domain.ConnectionInfo;
import com.rabbitmq.http.client.domain.ExchangeInfo;
import com.rabbitmq.http.client.domain.InboundMessage;
import com.rabbitmq.http.client.domain.NodeInfo;
import com.rabbitmq.http.client.domain.OutboundMessage;
import com.rabbitmq.http.client.domain.PolicyInfo;
import com.rabbitmq.http.client.domain.QueueInfo;
import com.rabbitmq.http.client.domain.UserPermissions;
import io.embeddedcluster.internal.engine.Polling;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Uses the management API of three nodes with RabbitMQ's client Hop, and with plain HTTP. */
class ManagementTest {

    private static final Duration LIMIT = Duration.ofMillis(Clients.LIMIT_MILLIS);

    private static final int THOUSANDS_FOR_A_SNAPSHOT = 12;

    private RabbitCluster rabbit;
    private Client hop;
    private Http http;

    @BeforeEach
    void start() throws Exception {
        rabbit = RabbitCluster.builder().nodes(3).queue("orders").start();
        hop = new Client(new ClientParameters()
                .url(rabbit.managementUrl() + "/api/")
                .username("guest")
                .password("guest"));
        http = new Http(rabbit.managementUrl());
    }

    @AfterEach
    void close() {
        rabbit.close();
    }

    private Connection connect(int node, String user, String virtualHost) throws Exception {
        ConnectionFactory factory = new ConnectionFactory();
        factory.setAutomaticRecoveryEnabled(false);
        factory.setUsername(user);
        factory.setPassword(user);
        factory.setVirtualHost(virtualHost);
        return factory.newConnection(Address.parseAddresses(rabbit.node(node).address()), user + "-" + node);
    }

    private static String reasonOfEnd(Connection connection) throws Exception {
        CompletableFuture<String> reason = new CompletableFuture<>();
        connection.addShutdownListener(signal -> reason.complete(signal.getMessage()));
        return reason.get(Clients.LIMIT_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Test
    void hopSetsUpATopologyAndMovesAMessage() {
        hop.createVhost("shop");
        hop.declareExchange("shop", "events", new ExchangeInfo("topic", true, false));
        hop.declareQueue("shop", "audit", new QueueInfo(true, false, false, Map.of("x-queue-type", "quorum")));
        hop.bindQueue("shop", "audit", "events", "order.#", Map.of("note", 1));

        assertThat(hop.publish("shop", "events", "order.paid", new OutboundMessage().payload("a coat")))
                .isTrue();
        assertThat(hop.get("shop", "audit", 5, GetAckMode.NACK_REQUEUE_TRUE, GetEncoding.AUTO))
                .extracting(InboundMessage::getPayload)
                .containsExactly("a coat");
        assertThat(hop.getDefinitions().getQueues())
                .extracting(QueueInfo::getName)
                .containsExactly("orders", "audit");
        BindingInfo binding =
                hop.getQueueBindingsBetween("shop", "events", "audit").get(0);
        hop.unbindQueue("shop", "audit", "events", binding.getPropertiesKey());
        assertThat(hop.publish("shop", "events", "order.paid", new OutboundMessage().payload("a hat")))
                .isFalse();
        rabbit.check();
        hop.deleteVhost("shop");
        assertThat(hop.getQueue("shop", "audit")).isNull();

        assertThat(hop.getOverview().getObjectTotals().getQueues()).isEqualTo(1);
        rabbit.check();
    }

    @Test
    void oneNodeShowsAndClosesTheClientOfAnother() throws Exception {
        Connection connection = connect(3, "guest", "/");
        Channel channel = connection.createChannel();
        Clients.confirmed(channel, "orders", "a", "b", "c");
        channel.basicQos(1);
        Clients.next(Clients.consume(channel, "orders", false));

        QueueInfo queue = hop.getQueue("/", "orders");
        assertThat(List.of(queue.getMessagesReady(), queue.getMessagesUnacknowledged(), queue.getConsumerCount()))
                .containsExactly(2L, 1L, 1L);
        assertThat(queue.getNode()).isEqualTo(rabbit.leaderOf("orders").name() + "@localhost");
        assertThat(hop.getConsumers()).singleElement().matches(consumer -> consumer.getPrefetchCount() == 1);
        ConnectionInfo shown = hop.getConnections().get(0);
        assertThat(shown.getNode()).isEqualTo("rabbit-3@localhost");
        assertThat(hop.getChannels(shown.getName()))
                .singleElement()
                .matches(each -> each.getMessagesUnacknowledged() == 1);

        hop.closeConnection(shown.getName(), "by the test");

        assertThat(reasonOfEnd(connection)).contains("320", "CONNECTION_FORCED - by the test");
        assertThat(hop.getConnections()).isEmpty();
    }

    @Test
    void userWorksAtEachNodeAtOnceAndLosesItsConnectionsWhenDeleted() throws Exception {
        hop.createUser("shop", "shop".toCharArray(), List.of());
        assertThatThrownBy(() -> connect(2, "shop", "/"))
                .hasStackTraceContaining("access to vhost '/' refused for user 'shop'");
        hop.updatePermissions("/", "shop", new UserPermissions("^orders$", "", ""));
        Connection connection = connect(3, "shop", "/");
        assertThat(connection.createChannel().basicGet("orders", true)).isNull();
        assertThatThrownBy(() -> connection.createChannel().queueDelete("orders"))
                .hasStackTraceContaining("ACCESS_REFUSED");
        assertThat(new Http(rabbit.managementUrl(), "shop").get("queues").status())
                .isEqualTo(401);

        hop.deleteUser("shop");

        assertThat(reasonOfEnd(connection)).contains("CONNECTION_FORCED - user 'shop' is deleted");
    }

    @Test
    void policyShortensALiveQueueAndSurvivesARestartOfAllNodes() throws Exception {
        try (Connection connection = connect(2, "guest", "/")) {
            Clients.confirmed(connection.createChannel(), "orders", "a", "b", "c");
        }

        hop.declarePolicy("/", "short", new PolicyInfo("^orders$", 0, "queues", Map.of("max-length", 1)));
        hop.setClusterName("renamed");

        assertThat(Polling.await(
                        "the queue is short",
                        LIMIT,
                        () -> rabbit.messages("orders").equals(List.of("c"))))
                .isTrue();
        Http.Answer before = http.get("definitions");
        rabbit.nodes().forEach(node -> node.powerLoss());
        rabbit.nodes().forEach(node -> node.start());
        rabbit.check();
        connect(1, "guest", "/").close();
        assertThat(http.get("definitions")).isEqualTo(before);
    }

    @Test
    void nodeThatHasMissedManyChangesGetsThemAsASnapshot() throws Exception {
        rabbit.node(3).kill();
        hop.setClusterName("renamed");
        http.send("PUT", "operator-policies/%2F/cap", "{\"pattern\": \"\", \"definition\": {\"max-length\": 1}}");
        http.send(
                "PUT",
                "topic-permissions/%2F/guest",
                "{\"exchange\": \"x\", \"write\": \"^{username}\", \"read\": \"\"}");
        String users = "{\"users\": " + Collections.nCopies(1_000, "\"none\"") + "}";
        for (int i = 0; i < THOUSANDS_FOR_A_SNAPSHOT; i++) {
            assertThat(http.send("POST", "users/bulk-delete", users).status()).isEqualTo(204);
        }

        rabbit.node(3).start();
        connect(3, "guest", "/").close();

        assertThat(rabbit.journal().entries())
                .anyMatch(entry -> entry.toString().contains("raft-snapshot-installed"));
        assertThat(new Http(rabbit.managementUrl(rabbit.node(3))).get("definitions"))
                .isEqualTo(http.get("definitions"));
    }

    @Test
    void deadNodeGivesNoAnswerAndTheOthersSaySo() {
        Http ofSecond = new Http(rabbit.managementUrl(rabbit.node(2)));
        assertThat(http.get("health/checks/node-is-quorum-critical").status()).isEqualTo(200);

        rabbit.node(2).kill();

        assertThatThrownBy(() -> ofSecond.get("health/checks/is-in-service")).hasCauseInstanceOf(IOException.class);
        assertThat(hop.getNodes()).extracting(NodeInfo::isRunning).containsExactly(true, false, true);
        assertThat(http.get("health/checks/node-is-quorum-critical").status()).isEqualTo(503);

        rabbit.node(3).kill();

        JsonObject queue = http.get("queues/%2F/orders").object();
        assertThat(queue.get("state").getAsString()).isEqualTo("minority");
        assertThat(queue.keySet()).doesNotContain("messages", "leader");
        assertThat(http.get("health/checks/quorum-queues-without-elected-leaders/all-vhosts/")
                        .status())
                .isEqualTo(503);
    }

    @Test
    void pausedNodeAnswersOnlyWhenItResumes() {
        Http ofSecond = new Http(rabbit.managementUrl(rabbit.node(2)));
        rabbit.node(2).pause();
        CompletableFuture<Http.Answer> waiting = ofSecond.begin("GET", "whoami", "");

        assertThat(hop.getNodes()).extracting(NodeInfo::isRunning).containsExactly(true, false, true);
        assertThat(waiting).isNotDone();

        rabbit.node(2).resume();
        assertThat(waiting.join().status()).isEqualTo(200);
    }

    @Test
    void alarmOfOneNodeFailsTheCheckOfAllNodes() {
        rabbit.faults().on(rabbit.node(3)).diskAlarm();

        assertThat(http.get("health/checks/alarms").json())
                .asString()
                .contains("{\"node\":\"rabbit-3@localhost\",\"resource\":\"disk\"}");
        assertThat(http.get("health/checks/local-alarms").status()).isEqualTo(200);
    }

    @Test
    void lackingPartIsRefusedByName() {
        Http.Answer shovel = http.send("PUT", "parameters/shovel/%2F/s", "{}");
        Http.Answer stream =
                http.send("PUT", "queues/%2F/s", "{\"durable\": true, \"arguments\": {\"x-queue-type\": \"stream\"}}");

        assertThat(List.of(shovel.status(), stream.status())).containsExactly(501, 400);
        assertThat(shovel.json()).asString().contains("the testkit has no endpoint /api/parameters/shovel");
        assertThat(stream.json()).asString().contains("the testkit has no streams");
    }

    @Test
    void takenPortIsNamedAtTheStart() {
        int taken = URI.create(rabbit.managementUrl()).getPort();

        assertThatThrownBy(() ->
                        RabbitCluster.builder().nodes(1).httpPort(taken).start().close())
                .hasMessageContaining("cannot open port " + taken);
    }
}
