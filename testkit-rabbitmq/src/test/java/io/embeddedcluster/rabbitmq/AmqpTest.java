package io.embeddedcluster.rabbitmq;

import static io.embeddedcluster.rabbitmq.Clients.body;
import static io.embeddedcluster.rabbitmq.Clients.confirmed;
import static io.embeddedcluster.rabbitmq.Clients.consume;
import static io.embeddedcluster.rabbitmq.Clients.next;
import static io.embeddedcluster.rabbitmq.Clients.send;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.GetResponse;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a client sees without faults. These tests use only the client, so they also suit a real server. */
@EmbeddedRabbit
class AmqpTest {

    private static String queue(Channel channel, String type, Map<String, Object> arguments) throws IOException {
        Map<String, Object> all = new TreeMap<>(arguments);
        all.put("x-queue-type", type);
        return channel.queueDeclare("q-" + UUID.randomUUID(), true, false, false, all)
                .getQueue();
    }

    private static List<String> drain(Channel channel, String queue) throws IOException {
        List<String> bodies = new ArrayList<>();
        for (GetResponse got = channel.basicGet(queue, true); got != null; got = channel.basicGet(queue, true)) {
            bodies.add(new String(got.getBody(), UTF_8));
        }
        return bodies;
    }

    @ParameterizedTest
    @CsvSource({"classic, 0 1 2 3 4 5", "quorum, 2 0 3 1 4 5"})
    void requeuedMessageGoesWhereItsTypeOfQueuePutsIt(String type, String order, Channel channel) throws Exception {
        String queue = queue(channel, type, Map.of());
        assertThat(confirmed(channel, queue, "0", "1", "2", "3", "4", "5")).isTrue();
        for (int i = 0; i < 4; i++) {
            channel.basicGet(queue, false);
        }
        for (long tag : List.of(3, 1, 4, 2)) {
            channel.basicNack(tag, false, true);
        }
        assertThat(String.join(" ", drain(channel, queue))).isEqualTo(order);
    }

    @Test
    void exchangesRouteByKeysPatternsAndHeadersAndUseTheirAlternate(Channel channel) throws Exception {
        String matched = queue(channel, "classic", Map.of());
        String rest = queue(channel, "classic", Map.of());
        channel.exchangeDeclare("rest", "fanout");
        channel.exchangeDeclare("events", "topic", false, false, Map.of("alternate-exchange", "rest"));
        channel.exchangeDeclare("colours", "headers");
        channel.exchangeBind("colours", "events", "a.#.z");
        channel.queueBind(matched, "colours", "", Map.of("x-match", "any", "colour", "red"));
        channel.queueBind(matched, "events", "*.b");
        channel.queueBind(rest, "rest", "");
        channel.confirmSelect();
        for (String key : List.of("a.z", "a.b.c.z", "x.b", "x.y.b")) {
            channel.basicPublish(
                    "events",
                    key,
                    new AMQP.BasicProperties.Builder()
                            .headers(Map.of("colour", "red"))
                            .build(),
                    key.getBytes(UTF_8));
        }
        channel.waitForConfirmsOrDie(Clients.LIMIT_MILLIS);
        assertThat(drain(channel, matched)).containsExactly("a.z", "a.b.c.z", "x.b");
        assertThat(drain(channel, rest)).containsExactly("x.y.b");
    }

    @Test
    void mandatoryMessageWithoutARouteComesBackBeforeItsConfirm(Channel channel) throws Exception {
        List<String> returned = new CopyOnWriteArrayList<>();
        channel.addReturnListener(message -> returned.add(message.getReplyText()));
        channel.confirmSelect();
        channel.basicPublish("", "nowhere", true, null, new byte[0]);
        assertThat(channel.waitForConfirms(Clients.LIMIT_MILLIS)).isTrue();
        assertThat(returned).containsExactly("NO_ROUTE");
    }

    @ParameterizedTest
    @CsvSource({
        "classic, x-message-ttl, expired",
        "quorum, x-message-ttl, expired",
        "classic, x-max-length, maxlen",
        "quorum, x-max-length, maxlen"
    })
    void deadLetterNamesItsReason(String type, String limit, String reason, Channel channel) throws Exception {
        String dead = queue(channel, "classic", Map.of());
        String queue =
                queue(channel, type, Map.of(limit, 1, "x-dead-letter-exchange", "", "x-dead-letter-routing-key", dead));
        send(channel, queue, "first", "second");
        Delivery letter = next(consume(channel, dead, true));
        assertThat(body(letter)).isEqualTo("first");
        assertThat(letter.getProperties().getHeaders().get("x-first-death-reason"))
                .hasToString(reason);
        assertThat(letter.getProperties().getHeaders().get("x-death"))
                .asString()
                .contains("count=1", "queue=" + queue);
    }

    @Test
    void poisonMessageIsDeadLetteredAfterItsDeliveryLimit(Channel channel) throws Exception {
        String dead = queue(channel, "quorum", Map.of());
        String queue = queue(
                channel,
                "quorum",
                Map.of(
                        "x-delivery-limit",
                        2,
                        "x-dead-letter-exchange",
                        "",
                        "x-dead-letter-routing-key",
                        dead,
                        "x-dead-letter-strategy",
                        "at-least-once",
                        "x-overflow",
                        "reject-publish"));
        send(channel, queue, "poison");
        BlockingQueue<Delivery> deliveries = consume(channel, queue, false);
        for (int count = 0; count <= 2; count++) {
            Delivery delivery = next(deliveries);
            assertThat(delivery.getEnvelope().isRedeliver()).isEqualTo(count > 0);
            channel.basicNack(delivery.getEnvelope().getDeliveryTag(), false, true);
        }
        assertThat(next(consume(channel, dead, true))
                        .getProperties()
                        .getHeaders()
                        .get("x-first-death-reason"))
                .hasToString("delivery_limit");
    }

    @Test
    void fullQueueAnswersWithANack(Channel channel) throws Exception {
        String queue = queue(channel, "classic", Map.of("x-max-length", 1, "x-overflow", "reject-publish"));
        assertThat(confirmed(channel, queue, "fits")).isTrue();
        assertThat(confirmed(channel, queue, "does not fit")).isFalse();
    }

    @Test
    void higherPriorityComesFirst(Channel channel) throws Exception {
        String queue = queue(channel, "classic", Map.of("x-max-priority", 5));
        channel.confirmSelect();
        for (int priority : List.of(1, 5, 9, 3)) {
            channel.basicPublish(
                    "",
                    queue,
                    new AMQP.BasicProperties.Builder().priority(priority).build(),
                    Integer.toString(priority).getBytes(UTF_8));
        }
        channel.waitForConfirmsOrDie(Clients.LIMIT_MILLIS);
        assertThat(drain(channel, queue)).containsExactly("5", "9", "3", "1");
    }

    @ParameterizedTest
    @CsvSource({"classic, false", "classic, true", "quorum, false"})
    void prefetchCountHoldsTheNextMessageBackUntilAnAcknowledgement(String type, boolean isGlobal, Channel channel)
            throws Exception {
        String queue = queue(channel, type, Map.of());
        assertThat(confirmed(channel, queue, "a", "b", "c")).isTrue();
        channel.basicQos(1, isGlobal);
        BlockingQueue<Delivery> deliveries = consume(channel, queue, false);
        long tag = next(deliveries).getEnvelope().getDeliveryTag();
        assertThat(channel.messageCount(queue)).isEqualTo(2);
        channel.basicAck(tag, false);
        assertThat(body(next(deliveries))).isEqualTo("b");
    }

    @Test
    void singleActiveConsumerGetsAllMessagesUntilItsChannelCloses(Connection connection, Channel second)
            throws Exception {
        String queue = queue(second, "quorum", Map.of("x-single-active-consumer", true));
        Channel first = connection.createChannel();
        BlockingQueue<Delivery> ofFirst = consume(first, queue, false);
        BlockingQueue<Delivery> ofSecond = consume(second, queue, false);
        send(second, queue, "a", "b");
        assertThat(List.of(body(next(ofFirst)), body(next(ofFirst)))).containsExactly("a", "b");
        first.close();
        assertThat(next(ofSecond).getEnvelope().isRedeliver()).isTrue();
    }

    @Test
    void transactionPublishesOnlyAtItsCommit(Channel channel) throws Exception {
        String queue = queue(channel, "quorum", Map.of());
        channel.txSelect();
        send(channel, queue, "rolled back");
        channel.txRollback();
        send(channel, queue, "committed");
        channel.txCommit();
        assertThat(drain(channel, queue)).containsExactly("committed");
    }

    @Test
    void directReplyReachesTheAskingChannel(Channel asker, Channel server) throws Exception {
        String queue = queue(server, "classic", Map.of());
        BlockingQueue<Delivery> replies = consume(asker, "amq.rabbitmq.reply-to", true);
        asker.basicPublish(
                "",
                queue,
                new AMQP.BasicProperties.Builder()
                        .replyTo("amq.rabbitmq.reply-to")
                        .build(),
                new byte[0]);
        send(server, next(consume(server, queue, true)).getProperties().getReplyTo(), "answer");
        assertThat(body(next(replies))).isEqualTo("answer");
    }

    @ParameterizedTest
    @CsvSource({"classic", "quorum"})
    void manyAndLargeMessagesArriveInTheirOrder(String type, Channel channel) throws Exception {
        String queue = queue(channel, type, Map.of());
        String[] bodies = IntStream.range(0, 5_000)
                .mapToObj(i -> i + "x".repeat(i % 1_000 == 0 ? 300_000 : 0))
                .toArray(String[]::new);
        assertThat(confirmed(channel, queue, bodies)).isTrue();
        BlockingQueue<Delivery> deliveries = consume(channel, queue, true);
        for (String expected : bodies) {
            assertThat(body(next(deliveries))).isEqualTo(expected);
        }
    }

    @Test
    void exclusiveQueueIsLockedAndGoesWithItsConnection(ConnectionFactory factory, Connection other) throws Exception {
        Connection owner = factory.newConnection();
        String queue = owner.createChannel().queueDeclare().getQueue();
        assertThatThrownBy(() -> other.createChannel().queuePurge(queue))
                .cause()
                .hasMessageContaining("RESOURCE_LOCKED - cannot obtain exclusive access");
        owner.close();
        assertThatThrownBy(() -> other.createChannel().queuePurge(queue))
                .cause()
                .hasMessageContaining("NOT_FOUND - no queue '" + queue + "' in vhost '/'");
    }

    @Test
    void wrongMethodClosesOnlyItsChannel(Connection connection) throws Exception {
        String queue = queue(connection.createChannel(), "quorum", Map.of());
        assertThatThrownBy(() -> connection.createChannel().queueDeclare(queue, true, false, false, null))
                .cause()
                .hasMessageContaining("received 'classic' but current is 'quorum', class-id=50, method-id=10");
        assertThatThrownBy(() -> queue(connection.createChannel(), "classic", Map.of("x-message-ttl", -1)))
                .cause()
                .hasMessageContaining("{value_negative,-1}");
        assertThatThrownBy(() -> queue(connection.createChannel(), "quorum", Map.of("x-max-priority", 1)))
                .cause()
                .hasMessageContaining("of queue type rabbit_quorum_queue");
        assertThatThrownBy(() -> connection.createChannel().exchangeDelete("amq.direct"))
                .cause()
                .hasMessageContaining("ACCESS_REFUSED - deletion of system exchange");
        assertThat(connection.createChannel().queueDelete(queue).getMessageCount())
                .isZero();
    }

    @Test
    void wrongPasswordIsRefused(ConnectionFactory factory) {
        factory.setPassword("wrong");
        assertThatThrownBy(factory::newConnection).hasMessageStartingWith("ACCESS_REFUSED - Login was refused");
    }
}
