package io.embeddedcluster.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.MessageProperties;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.support.SmallHeap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The nodes share a small heap with the test. */
@Tag("slow")
class TooMuchDataTest {

    @Test
    void nodesServeOn() throws Exception {
        assertThat(SmallHeap.assertPasses(FloodTestCase.class))
                .containsOnlyOnce("rabbit-1 blocks all publishers with a memory alarm, because its messages fill");
    }

    @EmbeddedRabbit(rabbitVersion = "3.13", queues = @RabbitQueue(name = "orders"))
    static class FloodTestCase {

        @TempDir
        Path folder;

        private void start(String definitions) throws IOException {
            Path file = Files.writeString(folder.resolve("definitions.json"), definitions);
            RabbitCluster.builder()
                    .nodes(7)
                    .definitions(file.toString())
                    .start()
                    .close();
        }

        @Test
        @Order(1)
        void hugeDefinitionsAreRefused() {
            String queues = IntStream.range(0, 4_000)
                    .mapToObj("{\"vhost\":\"/\",\"durable\":true,\"name\":\"q%d\"}"::formatted)
                    .collect(Collectors.joining(",", "{\"queues\":[", "]}"));

            assertThatThrownBy(() -> start(" ".repeat(20_000_000))).hasMessageContainingAll("has more than", "-Xmx");
            assertThatThrownBy(() -> start("{\"queues\":[" + "{},".repeat(4_000_000) + "{}]}"))
                    .hasMessageContainingAll("names and values", "-Xmx");
            assertThatThrownBy(() -> start("{\"queues\":" + "[".repeat(100_000)))
                    .hasMessageContaining("nested too deeply");
            assertThatThrownBy(() -> start(queues)).hasMessageContainingAll("queues would fill the heap", "-Xmx");
        }

        @Test
        @Order(2)
        void hugeMessageIsRefused(RabbitCluster rabbit) throws Exception {
            try (Connection connection = Clients.connect(rabbit.node(1), Clients.LIMIT_MILLIS)) {
                Channel channel = connection.createChannel();
                channel.confirmSelect();

                assertThatThrownBy(() -> {
                            channel.basicPublish("", "orders", null, new byte[60_000_000]);
                            channel.waitForConfirms(Clients.LIMIT_MILLIS);
                        })
                        .hasMessageContainingAll("PRECONDITION_FAILED", "-Xmx");
            }
        }

        @Test
        @Order(3)
        void deepHeadersAreRefused(RabbitCluster rabbit) throws Exception {
            Map<String, Object> headers = Map.of();
            for (int level = 0; level < 300; level++) {
                headers = Map.of("inner", headers);
            }
            Connection connection = Clients.connect(rabbit.node(1), Clients.LIMIT_MILLIS);

            connection
                    .createChannel()
                    .basicPublish(
                            "",
                            "orders",
                            new AMQP.BasicProperties.Builder().headers(headers).build(),
                            new byte[1]);

            rabbit.await().until("the node ends the connection", () -> !connection.isOpen());
        }

        @Test
        @Order(4)
        void floodMeetsTheAlarm(RabbitCluster rabbit, Channel operator) throws Exception {
            try (Connection connection = Clients.connect(rabbit.node(1), Clients.LIMIT_MILLIS)) {
                CompletableFuture<String> blocked = new CompletableFuture<>();
                connection.addBlockedListener(blocked::complete, () -> {});
                Channel channel = connection.createChannel();
                channel.confirmSelect();
                FutureTask<Boolean> flood = new FutureTask<>(() -> {
                    while (!blocked.isDone()) {
                        channel.basicPublish("", "orders", MessageProperties.PERSISTENT_BASIC, new byte[100_000]);
                        channel.waitForConfirmsOrDie(Clients.LIMIT_MILLIS);
                    }
                    return true;
                });
                new Thread(flood, "publisher").start();

                assertThat(blocked.get(1, TimeUnit.MINUTES)).isEqualTo("low on memory");

                operator.queuePurge("orders");
                flood.get(1, TimeUnit.MINUTES);
                operator.queuePurge("orders");
            }
        }

        @Test
        @Order(5)
        void leakedExchangesAndBindingsAreRefused(RabbitCluster rabbit) throws Exception {
            Map<String, Object> arguments = Map.of("note", "x".repeat(100_000));
            String words = ".w".repeat(120);
            try (Connection connection = Clients.connect(rabbit.node(1), Clients.LIMIT_MILLIS)) {
                Channel channel = connection.createChannel();
                channel.exchangeDeclare("events", "topic");

                assertLeakIsRefused(connection, (own, name) -> own.queueBind("orders", "events", name + words));
                channel.queueBind("orders", "events", "0" + words);
                channel.exchangeDelete("events");

                assertLeakIsRefused(
                        connection, (own, name) -> own.exchangeDeclare(name, "topic", true, false, arguments));
                channel.exchangeDeclare("0", "topic", true, false, arguments);
                channel.exchangeDelete("0");
                channel.queueBind("orders", "1", "key" + words);
            }
        }

        private interface Declaration {
            void send(Channel channel, String name) throws IOException;
        }

        private static void assertLeakIsRefused(Connection connection, Declaration declaration) throws IOException {
            Channel channel = connection.createChannel();
            assertThatThrownBy(() -> {
                        for (int number = 0; ; number++) {
                            declaration.send(channel, Integer.toString(number));
                        }
                    })
                    .cause()
                    .hasMessageContainingAll("PRECONDITION_FAILED", "exchanges and bindings", "-Xmx");
        }

        @Test
        void nextTestPasses(RabbitCluster rabbit, Channel channel) throws Exception {
            assertThat(Clients.confirmed(channel, "orders", "a coat")).isTrue();

            assertThat(channel.basicGet("orders", true).getBody()).asString().isEqualTo("a coat");
            rabbit.check();
        }
    }
}
