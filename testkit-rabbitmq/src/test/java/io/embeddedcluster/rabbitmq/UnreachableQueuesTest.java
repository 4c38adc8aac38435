package io.embeddedcluster.rabbitmq;

import static io.embeddedcluster.rabbitmq.Clients.confirmed;
import static io.embeddedcluster.rabbitmq.Clients.consume;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.DefaultConsumer;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.world.Lifetime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Calls to queues whose nodes are dead. The quorum queue begins on the first node, and the classic queue lives on the second node. */
@EmbeddedRabbit(
        queues = {@RabbitQueue(name = "orders"), @RabbitQueue(name = "local", type = QueueType.CLASSIC)},
        lifetime = Lifetime.METHOD)
class UnreachableQueuesTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final List<Connection> connections = new ArrayList<>();

    private Channel at(ClusterNode node) throws Exception {
        Connection connection = Clients.connect(node, (int) LIMIT.toMillis());
        connections.add(connection);
        return connection.createChannel();
    }

    @AfterEach
    void closeConnections() {
        connections.forEach(connection -> connection.abort(1));
    }

    /** {@return the time after which the node has answered a call by closing the connection with 541} */
    private static CompletableFuture<Duration> refusal(ThrowingCallable call) {
        long beginNanos = System.nanoTime();
        return CompletableFuture.supplyAsync(
                () -> {
                    assertThatThrownBy(call).hasStackTraceContaining("<connection.close>(reply-code=541");
                    return Duration.ofNanos(System.nanoTime() - beginNanos);
                },
                task -> new Thread(task, "caller").start());
    }

    @Test
    @Tag("slow")
    @Timeout(180)
    void callWithoutAMajorityClosesItsConnection(RabbitCluster rabbit) throws Exception {
        ClusterNode survivor = rabbit.node(3);
        Channel cancelling = at(survivor);
        Channel consuming = at(survivor);
        Channel getting = at(survivor);
        Channel purging = at(survivor);
        Channel deleting = at(survivor);
        Channel closing = at(survivor);
        Channel leaving = at(survivor);
        cancelling.queueDeclare("old", true, false, false, Map.of("x-queue-type", "quorum"));
        String tag = cancelling.basicConsume("old", new DefaultConsumer(cancelling));
        assertThat(confirmed(getting, "orders", "a coat")).isTrue();
        rabbit.node(2).kill();
        rabbit.node(1).kill();

        for (Channel channel : List.of(closing, leaving)) {
            channel.asyncRpc(
                    new AMQP.Basic.Consume.Builder().queue("old").nowait().build());
        }
        List<CompletableFuture<Duration>> calls = List.of(
                refusal(() -> cancelling.basicCancel(tag)),
                refusal(() -> consume(consuming, "orders", true)),
                refusal(() -> getting.basicGet("orders", true)));
        List<CompletableFuture<Duration>> commands =
                List.of(refusal(() -> purging.queuePurge("orders")), refusal(() -> deleting.queueDelete("old")));
        CompletableFuture<Duration> close = refusal(() -> closing.rpc(new AMQP.Channel.Close.Builder().build()));
        leaving.getConnection().abort((int) LIMIT.toMillis());

        assertThat(close).succeedsWithin(LIMIT);
        calls.forEach(call -> assertThat(call.join()).isGreaterThanOrEqualTo(Duration.ofSeconds(7)));
        commands.forEach(call -> assertThat(call.join()).isGreaterThanOrEqualTo(Duration.ofSeconds(30)));
        assertThat(rabbit.journal().entries())
                .filteredOn(entry -> entry.detail().contains("waiting for a majority"))
                .hasSameSizeAs(connections);

        rabbit.node(1).start();
        rabbit.node(2).start();
        assertThat(confirmed(at(survivor), "orders", "a hat")).isTrue();
        assertThat(rabbit.messages("orders")).as("no failed call comes again").containsExactly("a coat", "a hat");
    }

    @Test
    @Tag("slow")
    void majorityOfTheNodesDeletesAQuorumQueueWithoutMembers(RabbitCluster rabbit) throws Exception {
        at(rabbit.node(3))
                .queueDeclare(
                        "lonely",
                        true,
                        false,
                        false,
                        Map.of("x-queue-type", "quorum", "x-quorum-initial-group-size", 1));
        Channel channel = at(rabbit.node(1));
        channel.queueDeclare(); // afterwards, this node knows all earlier declarations
        rabbit.node(3).kill();

        channel.queueDelete("lonely");

        assertThatThrownBy(() -> channel.queueDeclarePassive("lonely")).hasStackTraceContaining("no queue 'lonely'");
    }

    @Test
    void classicQueueOfADeadNodeIsDeletedUnlessItMustBeEmpty(RabbitCluster rabbit) throws Exception {
        Channel channel = at(rabbit.node(1));
        assertThat(confirmed(channel, "local", "a coat")).isTrue();
        rabbit.node(2).kill();

        assertThatThrownBy(() -> at(rabbit.node(1)).queueDelete("local", false, true))
                .hasStackTraceContaining("PRECONDITION_FAILED - queue 'local' in vhost '/' not empty");
        assertThat(channel.queueDelete("local", true, false).getMessageCount()).isZero();

        channel.queueDeclare("local", true, false, false, Map.of());
        rabbit.node(2).start();
        rabbit.await().isRecovered();
        assertThat(rabbit.messages("local")).isEmpty();
        rabbit.check();
    }
}
