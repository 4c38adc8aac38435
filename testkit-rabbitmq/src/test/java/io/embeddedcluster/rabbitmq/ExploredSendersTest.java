package io.embeddedcluster.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.support.Summaries;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** An exploration knows to which side a connection belongs. */
@Timeout(300)
@Tag("explores")
@Tag("comparison")
@Isolated("without workers, the agent shows the calls of all tests of this JVM")
class ExploredSendersTest {

    private static String summary(Class<?> testCase) {
        return Summaries.of(testCase, Map.of("workers", "0"));
    }

    @Test
    void injectedChannelIsTheTestsAlthoughItSendsLateAndExceptCanNameItsFaults() {
        assertThat(summary(LateChannelTestCase.class))
                .containsPattern("PUBLISH of queue orders\n  left out, because the test itself.*nack")
                .containsPattern("PUBLISH of queue refunds\n  left out, because the test itself.*nack")
                .doesNotContain("block-publishers");
    }

    @Test
    void connectionThatTheTestOpensLateIsTheTests() {
        assertThat(summary(LateConnectionTestCase.class))
                .containsPattern("PUBLISH of queue refunds\n  left out, because the test itself.*nack");
    }

    @Test
    void connectionThatSendsAfterAWaitOfTheTestIsTheTests() {
        assertThat(summary(IdleConnectionTestCase.class))
                .containsPattern("PUBLISH of queue refunds\n  left out, because the test itself.*nack");
    }

    @Test
    void instanceMayReachItsClusterThroughALink() {
        assertThat(summary(LinkTestCase.class)).contains("EFFECT shipped by shipper");
    }

    @Test
    void messageWithoutAQueueHasNoLeaderToLose() {
        assertThat(summary(UnroutedTestCase.class))
                .contains("had nothing to act on: lose-power [1], lose-leader [1]")
                .doesNotContain("no result");
    }

    @EmbeddedRabbit(nodes = 1)
    static class UnroutedTestCase {
        @ExploreTest(
                except = {
                    "answer",
                    "request",
                    "close",
                    "outage",
                    "restart",
                    "kill",
                    "pause",
                    "instance",
                    "block",
                    "then"
                })
        void test(World world) {
            world.application("shop", 1, instance -> {
                ConnectionFactory factory = new ConnectionFactory();
                factory.setUri(instance.properties().getProperty("rabbitmq.url"));
                Connection connection = factory.newConnection();
                Channel channel = connection.createChannel();
                channel.basicPublish("amq.direct", "nowhere", null, new byte[0]);
                channel.basicQos(1);
                return connection;
            });
        }
    }

    private static Connection consume(ConnectionFactory factory, Effects<String> shipped)
            throws IOException, TimeoutException {
        Connection connection = factory.newConnection();
        Channel channel = connection.createChannel();
        for (String queue : List.of("orders", "refunds")) {
            channel.basicConsume(queue, true, (tag, message) -> shipped.add(queue), tag -> {});
        }
        return connection;
    }

    private static void send(World world, Channel channel, String queue, Effects<String> shipped) throws IOException {
        long before = shipped.count();
        channel.basicPublish("", queue, null, queue.getBytes(UTF_8));
        world.await().until("the message to " + queue + " has come", () -> shipped.count() > before);
    }

    @EmbeddedRabbit(
            nodes = 1,
            queues = {@RabbitQueue(name = "orders"), @RabbitQueue(name = "refunds")})
    static class LateChannelTestCase {
        /** The fault block-publishers would only hit the input of this test. */
        @ExploreTest(
                seconds = 1,
                except = {"lose-", "block-"})
        void test(World world, ConnectionFactory factory, Channel shop, Channel support) throws Exception {
            Effects<String> shipped = world.effects("shipped");
            Connection shipper = consume(factory, shipped);
            try (shipper) {
                send(world, shop, "orders", shipped);
                send(world, support, "refunds", shipped);
            }
        }
    }

    @EmbeddedRabbit(
            nodes = 1,
            queues = {@RabbitQueue(name = "orders"), @RabbitQueue(name = "refunds")})
    static class LinkTestCase {
        @ExploreTest(
                seconds = 1,
                except = {"REQUEST", "kill", "pause", "restart"})
        void test(World world, RabbitCluster rabbit, Channel shop) throws Exception {
            Effects<String> shipped = world.effects("shipped");
            world.link("broker", rabbit.addresses());
            world.application("shipper", 1, instance -> {
                ConnectionFactory factory = new ConnectionFactory();
                factory.setUri("amqp://" + instance.properties().getProperty("link.broker"));
                factory.setUsername(rabbit.user());
                factory.setPassword(rabbit.password());
                return consume(factory, shipped.by(instance));
            });
            // The test can end before the moment after its last effect, so it needs a second effect.
            send(world, shop, "orders", shipped);
            send(world, shop, "orders", shipped);
        }
    }

    /** The test is in no wait at the first receipt, and in no call when its second message arrives. */
    @EmbeddedRabbit(
            nodes = 1,
            queues = {@RabbitQueue(name = "orders"), @RabbitQueue(name = "refunds")})
    static class LateConnectionTestCase {
        @ExploreTest(seconds = 1, except = "lose-")
        void test(World world, ConnectionFactory factory, Channel shop) throws Exception {
            Effects<String> shipped = world.effects("shipped");
            Connection shipper = consume(factory, shipped);
            try (shipper;
                    Connection support = factory.newConnection()) {
                shop.basicPublish("", "orders", null, new byte[0]);
                while (shipped.count() == 0 && shipper.isOpen()) {
                    Thread.onSpinWait();
                }
                send(world, support.createChannel(), "refunds", shipped);
            }
        }
    }

    @EmbeddedRabbit(
            nodes = 1,
            queues = {@RabbitQueue(name = "orders"), @RabbitQueue(name = "refunds")})
    static class IdleConnectionTestCase {
        @ExploreTest(seconds = 1, except = "lose-")
        void test(World world, ConnectionFactory factory, Channel shop) throws Exception {
            Effects<String> shipped = world.effects("shipped");
            try (Connection support = factory.newConnection()) {
                Channel idle = support.createChannel();
                shop.basicPublish("", "orders", null, new byte[0]);
                Thread test = Thread.currentThread();
                FutureTask<Connection> start = new FutureTask<>(() -> {
                    world.await().until("the test waits", () -> test.getState() == Thread.State.WAITING);
                    Connection started = consume(factory, shipped);
                    world.await().until("the order has come", () -> shipped.count() > 0);
                    return started;
                });
                new Thread(start).start();
                Connection shipper = start.get();
                try (shipper) {
                    send(world, idle, "refunds", shipped);
                }
            }
        }
    }
}
