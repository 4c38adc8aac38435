package io.embeddedcluster.rabbitmq;

import static io.embeddedcluster.rabbitmq.Clients.body;
import static io.embeddedcluster.rabbitmq.Clients.confirmed;
import static io.embeddedcluster.rabbitmq.Clients.consume;
import static io.embeddedcluster.rabbitmq.Clients.next;
import static io.embeddedcluster.rabbitmq.Clients.send;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.GetResponse;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.support.Promises;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The differences between the releases that an application can notice. The rules of 4.3 follow its sources; {@code SameAnswersTest} compares the others with real nodes. */
class ReleasesTest {

    private RabbitCluster rabbit;
    private Connection connection;

    private Channel start(String release, String... config) throws Exception {
        RabbitClusterBuilder builder =
                RabbitCluster.builder().nodes(1).rabbitVersion(release).queue("orders");
        Stream.of(config).map(line -> line.split("=", 2)).forEach(pair -> builder.config(pair[0], pair[1]));
        rabbit = builder.start();
        connection = Clients.connect(rabbit.node(1), Clients.LIMIT_MILLIS);
        return connection.createChannel();
    }

    @AfterEach
    void checkAndClose() {
        if (rabbit != null) {
            try (RabbitCluster closed = rabbit) {
                connection.abort(1);
                Promises.checkEvenIfIdle(closed);
            }
        }
    }

    private static String bodies(Channel channel, int count) throws IOException {
        StringBuilder all = new StringBuilder();
        for (int i = 0; i < count; i++) {
            all.append(new String(channel.basicGet("orders", true).getBody(), UTF_8));
        }
        return all.toString();
    }

    @Test
    @EmbeddedRabbit(nodes = 1, rabbitVersion = "3.13")
    void nodeAnnouncesItsRelease(RabbitCluster old, Connection client) {
        assertThat(client.getServerProperties().get("version")).hasToString("3.13.7");
        assertThat(new Http(old.managementUrl())
                        .get("overview")
                        .object()
                        .get("rabbitmq_version")
                        .getAsString())
                .isEqualTo("3.13.7");
    }

    @Test
    void releaseActsOrIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RabbitCluster.builder().rabbitVersion("3.12"))
                .withMessage("rabbitVersion: 3.12 (expected: one of [3.13, 4.2, 4.3])");
        assertThatIllegalArgumentException()
                .isThrownBy(RabbitCluster.builder().rabbitVersion("3.13").engine("rabbitmq")::start)
                .withMessageStartingWith("rabbitVersion with the engine rabbitmq");
    }

    /** The test gives up after 30 deliveries. */
    @ParameterizedTest
    @CsvSource({
        "3.13, nack, 30",
        "3.13, reject, 30",
        "4.2, nack, 21",
        "4.2, reject, 21",
        "4.3, nack, 30",
        "4.3, reject, 21"
    })
    void poisonMessageComesUntilTheDefaultLimit(String release, String method, int expectedCount) throws Exception {
        Channel channel = start(release);
        confirmed(channel, "orders", "poison");
        int count = 0;
        for (GetResponse got; count < 30 && (got = channel.basicGet("orders", false)) != null; count++) {
            if (method.equals("nack")) {
                channel.basicNack(got.getEnvelope().getDeliveryTag(), false, true);
            } else {
                channel.basicReject(got.getEnvelope().getDeliveryTag(), true);
            }
        }
        assertThat(count).isEqualTo(expectedCount);
    }

    @ParameterizedTest
    @CsvSource({"3.13, ba", "4.2, ab", "4.3, ab"})
    void requeuedMessageGoesToTheTailOrTheHead(String release, String order) throws Exception {
        Channel channel = start(release);
        confirmed(channel, "orders", "a", "b");
        channel.basicNack(channel.basicGet("orders", false).getEnvelope().getDeliveryTag(), false, true);

        assertThat(bodies(channel, 2)).isEqualTo(order);
    }

    /** The body of a message is its priority, or a dash for a message without a priority. */
    @ParameterizedTest
    @CsvSource({"3.13, 0-5697", "4.2, 56097-", "4.3, 9765-0"})
    void quorumQueueOrdersByPriority(String release, String order) throws Exception {
        Channel channel = start(release);
        for (String body : List.of("0", "-", "5", "6", "9", "7")) {
            Integer priority = body.equals("-") ? null : Integer.valueOf(body);
            channel.basicPublish(
                    "",
                    "orders",
                    new AMQP.BasicProperties.Builder().priority(priority).build(),
                    body.getBytes(UTF_8));
        }
        assertThat(bodies(channel, 6)).isEqualTo(order);
    }

    @ParameterizedTest
    @CsvSource({"3.13, 2", "4.2, 1", "4.3, 1"})
    void deathsOfARepublishedMessageCountOnlyInTheOldRelease(String release, long count) throws Exception {
        Channel channel = start(release);
        channel.queueDeclare(
                "work",
                true,
                false,
                false,
                Map.of("x-dead-letter-exchange", "", "x-dead-letter-routing-key", "orders"));
        BlockingQueue<Delivery> dead = consume(channel, "orders", true);
        AMQP.BasicProperties properties = null;
        for (int i = 0; i < 2; i++) {
            channel.basicPublish("", "work", properties, new byte[1]);
            channel.basicReject(channel.basicGet("work", false).getEnvelope().getDeliveryTag(), false);
            properties = next(dead).getProperties();
        }
        Map<?, ?> death = (Map<?, ?>) ((List<?>) properties.getHeaders().get("x-death")).get(0);
        assertThat(death.get("count")).isEqualTo(count);
    }

    @Test
    void newReleaseCountsFailedDeliveriesApart() throws Exception {
        Channel channel = start("4.3");
        BlockingQueue<Delivery> deliveries = consume(channel, "orders", false);
        send(channel, "orders", "a coat");
        channel.basicNack(next(deliveries).getEnvelope().getDeliveryTag(), false, true);
        Delivery second = next(deliveries);
        channel.basicReject(second.getEnvelope().getDeliveryTag(), true);

        assertThat(second.getProperties().getHeaders()).isEqualTo(Map.of("x-acquired-count", 1L));
        assertThat(next(deliveries).getProperties().getHeaders())
                .isEqualTo(Map.of("x-acquired-count", 2L, "x-delivery-count", 1L));
    }

    @Test
    void newReleaseCancelsALateConsumerOnlyOfAQuorumQueue() throws Exception {
        Channel channel = start("4.3", "consumer_timeout=50");
        channel.queueDeclare("mails", true, false, false, Map.of());
        confirmed(channel, "mails", "a mail");
        long patient = channel.basicGet("mails", false).getEnvelope().getDeliveryTag();
        CompletableFuture<String> cancelled = new CompletableFuture<>();
        channel.basicConsume("orders", false, "late", (tag, delivery) -> {}, cancelled::complete);
        send(channel, "orders", "a coat");

        assertThat(cancelled.get(Clients.LIMIT_MILLIS, TimeUnit.MILLISECONDS)).isEqualTo("late");
        channel.basicAck(patient, false);
        channel.basicAck(patient + 1, false);
        assertThat(bodies(channel, 1)).isEqualTo("a coat");
        assertThat(rabbit.messages("mails")).isEmpty();
    }

    @Test
    void newReleaseDeniesDeprecatedFeatures() throws Exception {
        Channel channel = start("4.3");
        channel.basicQos(1, true);
        consume(channel, "orders", false); // a global count would be refused

        assertThatThrownBy(() -> channel.queueDeclare("brief", false, false, true, Map.of()))
                .hasStackTraceContaining("reply-code=541")
                .hasStackTraceContaining("deprecated_features.permit.transient_nonexcl_queues = true");
    }

    @Test
    void settingPermitsADeprecatedFeature() throws Exception {
        Channel channel = start("4.3", "deprecated_features.permit.transient_nonexcl_queues=true");

        assertThat(channel.queueDeclare("brief", false, false, true, Map.of()).getQueue())
                .isEqualTo("brief");
    }

    @ParameterizedTest
    @CsvSource({
        "quorum, x-delayed-retry-min, the testkit lacks",
        "classic, x-consumer-timeout, of queue type",
        "classic, x-queue-version, unsupported"
    })
    void newReleaseRefusesAnArgument(String type, String name, String reason) throws Exception {
        Channel channel = start("4.3");

        assertThatThrownBy(
                        () -> channel.queueDeclare("other", true, false, false, Map.of("x-queue-type", type, name, 1)))
                .hasStackTraceContaining("invalid arg '" + name)
                .hasStackTraceContaining(reason);
    }

    @Test
    void newReleaseHidesAQueueFromAUserWithoutRights() throws Exception {
        start("4.3");
        new Http(rabbit.managementUrl())
                .send("PUT", "permissions/%2F/guest", "{\"configure\": \"\", \"write\": \"^amq\", \"read\": \"\"}");
        Channel channel = connection.createChannel();
        channel.exchangeDeclarePassive("amq.direct");

        assertThatThrownBy(() -> channel.queueDeclarePassive("orders")).hasStackTraceContaining("ACCESS_REFUSED");
    }
}
