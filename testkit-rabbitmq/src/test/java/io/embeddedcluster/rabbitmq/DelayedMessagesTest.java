package io.embeddedcluster.rabbitmq;

import static io.embeddedcluster.rabbitmq.Clients.body;
import static io.embeddedcluster.rabbitmq.Clients.consume;
import static io.embeddedcluster.rabbitmq.Clients.next;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Delivery;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.world.Lifetime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The plugin for delayed messages, as its sources have it. A jump of a node's clock ends the long delays. */
@EmbeddedRabbit(
        plugins = "rabbitmq_delayed_message_exchange",
        queues = @RabbitQueue(name = "orders"),
        lifetime = Lifetime.METHOD)
class DelayedMessagesTest {

    private static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();

    private RabbitCluster rabbit;
    private ClusterNode node;
    private Channel channel;

    @BeforeEach
    void declare(RabbitCluster cluster) throws Exception {
        rabbit = cluster;
        node = rabbit.node(3);
        channel = Clients.connect(node, Clients.LIMIT_MILLIS).createChannel();
        channel.exchangeDeclare("later", "x-delayed-message", true, false, Map.of("x-delayed-type", "topic"));
        channel.queueBind("orders", "later", "order.*");
        channel.confirmSelect();
    }

    @AfterEach
    void close() {
        channel.getConnection().abort(1);
    }

    private void publish(String key, Object delay, String body) throws Exception {
        channel.basicPublish(
                "later",
                key,
                true,
                new AMQP.BasicProperties.Builder()
                        .headers(Map.of("x-delay", delay))
                        .build(),
                body.getBytes(UTF_8));
        channel.waitForConfirmsOrDie(Clients.LIMIT_MILLIS);
    }

    private void passHours(int count) {
        rabbit.faults().clock(node).ahead(Duration.ofHours(count));
    }

    @Test
    void messagesComeInTheOrderOfTheirTimesAndReturnAtOnce() throws Exception {
        List<String> returned = new CopyOnWriteArrayList<>();
        channel.addReturnListener(message -> returned.add(new String(message.getBody(), UTF_8)));
        BlockingQueue<Delivery> deliveries = consume(channel, "orders", true);
        publish("order.new", HOUR_MILLIS, "late");
        publish("order.new", 1L << 32, "beyond the limit");
        publish("order.new", "50", "soon");

        assertThat(returned).containsExactly("late", "soon");
        assertThat(body(next(deliveries))).isEqualTo("beyond the limit");
        assertThat(next(deliveries).getProperties().getHeaders()).isEqualTo(Map.of("x-delay", -50L));
        passHours(2);
        assertThat(body(next(deliveries))).isEqualTo("late");
        rabbit.check();
    }

    @Test
    void bindingsAtTheEndOfTheDelayDecide() throws Exception {
        publish("order.new", HOUR_MILLIS, "unbound meanwhile");
        publish("mail", HOUR_MILLIS, "bound meanwhile");
        channel.queueUnbind("orders", "later", "order.*");
        channel.queueBind("orders", "later", "mail");
        passHours(2);

        assertThat(body(next(consume(channel, "orders", true)))).isEqualTo("bound meanwhile");
        assertThat(rabbit.check().summary()).contains("unroutable-message");
    }

    @Test
    void messageWaitsForItsOwnNode() throws Exception {
        publish("order.new", HOUR_MILLIS, "a coat");
        node.shutdown();
        rabbit.nodes().forEach(each -> rabbit.faults().clock(each).ahead(Duration.ofHours(2)));
        assertThat(rabbit.messages("orders")).isEmpty();

        node.start();
        rabbit.await()
                .until("the message has come", () -> rabbit.messages("orders").equals(List.of("a coat")));
    }

    @Test
    void rollbackDoesNotTakeADelayedMessageBack() throws Exception {
        Channel transaction = channel.getConnection().createChannel();
        transaction.txSelect();
        transaction.basicPublish(
                "later",
                "order.new",
                new AMQP.BasicProperties.Builder().headers(Map.of("x-delay", 1)).build(),
                "a coat".getBytes(UTF_8));
        transaction.txRollback();

        assertThat(body(next(consume(channel, "orders", true)))).isEqualTo("a coat");
    }

    @Test
    void exchangeDelaysADeadLetter() throws Exception {
        channel.queueDeclare(
                "work",
                true,
                false,
                false,
                Map.of(
                        "x-dead-letter-exchange",
                        "later",
                        "x-dead-letter-routing-key",
                        "order.dead",
                        "x-message-ttl",
                        0));
        channel.basicPublish(
                "",
                "work",
                new AMQP.BasicProperties.Builder().headers(Map.of("x-delay", 1)).build(),
                new byte[1]);

        assertThat(next(consume(channel, "orders", true)).getProperties().getHeaders())
                .containsEntry("x-delay", -1L)
                .containsKey("x-death");
    }

    @Test
    void wrongUseIsRefused() {
        assertThatThrownBy(() -> channel.getConnection().createChannel().exchangeDeclare("other", "x-delayed-message"))
                .hasStackTraceContaining("'x-delayed-type' must be an existing exchange type");
        assertThatThrownBy(() -> publish("order.new", "soon", "a coat"))
                .hasStackTraceContaining("x-delay is not a number");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RabbitCluster.builder().plugin("rabbitmq_shovel"));
        assertThatIllegalArgumentException()
                .isThrownBy(RabbitCluster.builder()
                        .plugin("rabbitmq_delayed_message_exchange")
                        .rabbitVersion("4.3")::start)
                .withMessageContaining("needs Mnesia");
    }
}
