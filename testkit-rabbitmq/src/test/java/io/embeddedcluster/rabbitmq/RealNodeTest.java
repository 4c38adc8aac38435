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
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.ShutdownSignalException;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.engine.Builders;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One real node serves all tests, so each test has its own queue. */
@Tag("comparison")
@Tag("rabbitmq-server")
@EmbeddedRabbit(
        engine = "rabbitmq",
        nodes = 1,
        definitions = "real/definitions.json",
        config = "default_pass=se#cret",
        queues = {@RabbitQueue(name = "orders"), @RabbitQueue(name = "local", type = QueueType.CLASSIC)})
class RealNodeTest {

    private static Channel open(ConnectionFactory factory) throws Exception {
        factory.setAutomaticRecoveryEnabled(false);
        return factory.newConnection().createChannel();
    }

    private static String declare(Channel channel, String queue) throws Exception {
        return channel.queueDeclare(queue, true, false, false, Map.of()).getQueue();
    }

    private static RabbitRequestFaults publishing(RabbitCluster rabbit, String queue) {
        return rabbit.faults().on(rabbit.node(1)).request(RabbitRequest.PUBLISH).queue(queue);
    }

    @Test
    void queuesOfBothTypesShowTheirPresentNumbers(RabbitCluster rabbit, Channel channel) throws Exception {
        assertThat(channel.getConnection().getServerProperties().get("platform"))
                .asString()
                .startsWith("Erlang/OTP");
        for (String queue : List.of("orders", "local")) {
            assertThat(confirmed(channel, queue, "a", "b", "c", "d")).isTrue();
            channel.basicGet(queue, false);
            channel.basicQos(2);
            next(consume(channel, queue, false));
            assertThat(rabbit.queue(queue)).isEqualTo(new QueueView(1, 3, 1, rabbit.node(1), rabbit.nodes()));
        }
        assertThatThrownBy(() -> rabbit.queue("missing")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void managementApiShowsTheImportedDefinitions(RabbitCluster rabbit) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(rabbit.managementUrl() + "/api/exchanges/%2F/shop/bindings/source"))
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString("guest:se#cret".getBytes(UTF_8)))
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        assertThat(HttpClient.newHttpClient()
                        .send(request, HttpResponse.BodyHandlers.ofString())
                        .body())
                .contains("\"destination\":\"imported\"");
    }

    @Test
    void refusedAndDoubledMessagesKeepTheNumbersOfTheClient(RabbitCluster rabbit, Channel channel) throws Exception {
        String queue = declare(channel, "twisted");
        BlockingQueue<Long> nacks = new LinkedBlockingQueue<>();
        channel.addConfirmListener((number, isMultiple) -> {}, (number, isMultiple) -> nacks.add(number));
        try (Fault nack = publishing(rabbit, queue).onCall(2).nack()) {
            assertThat(confirmed(channel, queue, "a", "refused", "b")).isFalse();
            assertThat(nack.timesFired()).isOne();
        }
        try (Fault twice = publishing(rabbit, queue).times(2).deliverTwice()) {
            assertThat(confirmed(channel, queue, "c", "", "d")).isTrue();
            assertThat(twice.timesFired()).isEqualTo(2);
        }
        assertThat(nacks).containsExactly(2L);
        assertThat(rabbit.queue(queue).readyCount()).isEqualTo(7);
        BlockingQueue<Delivery> deliveries = consume(channel, queue, true);
        for (String expected : List.of("a", "b", "c", "c", "", "", "d")) {
            assertThat(body(next(deliveries))).isEqualTo(expected);
        }
    }

    @Test
    void nackInATransactionEndsTheConnectionAndSaysWhy(RabbitCluster rabbit, ConnectionFactory factory)
            throws Exception {
        Channel channel = open(factory);
        channel.txSelect();
        publishing(rabbit, declare(channel, "transacted")).nack();
        send(channel, "transacted", "a coat");
        assertThat(catchThrowable(channel::txCommit)).isNotNull();
        assertThat(rabbit.journal().entries())
                .anyMatch(entry -> entry.detail().contains("a nack in a transaction is not supported"));
    }

    @Test
    void messageWhoseConfirmIsLostIsInTheQueue(RabbitCluster rabbit, ConnectionFactory factory) throws Exception {
        Channel channel = open(factory);
        Fault lost = publishing(rabbit, declare(channel, "unconfirmed")).once().loseAnswer();
        assertThatThrownBy(() -> confirmed(channel, "unconfirmed", "a coat"))
                .isInstanceOf(ShutdownSignalException.class);
        assertThat(lost.timesFired()).isOne();
        assertThat(rabbit.queue("unconfirmed").readyCount()).isOne();
    }

    @Test
    void heldMessageAndAllBehindItWaitForTheEndOfTheFault(RabbitCluster rabbit, Channel channel) throws Exception {
        Fault held = publishing(rabbit, declare(channel, "held")).once().hold();
        channel.confirmSelect();
        send(channel, "held", "a", "b".repeat(300_000));
        rabbit.await().until("the fault holds the message", () -> held.timesFired() == 1);
        assertThat(rabbit.queue("held").readyCount()).isZero();
        held.close();
        assertThat(channel.waitForConfirms(Clients.LIMIT_MILLIS)).isTrue();
        assertThat(rabbit.queue("held").readyCount()).isEqualTo(2);
    }

    @Test
    void messageComesAgainUntilTheNodeHasServedItsAcknowledgement(RabbitCluster rabbit, ConnectionFactory factory)
            throws Exception {
        Channel sender = open(factory);
        String queue = declare(sender, "repeated");
        assertThat(confirmed(sender, queue, "a coat")).isTrue();
        RabbitNodeFaults node = rabbit.faults().on(rabbit.node(1));
        Fault ofDelivery = node.messages().once().loseMessage();
        // The reset can overtake the answer to the consumer's own request.
        Throwable unusedReset = catchThrowable(() -> consume(open(factory), queue, false));
        rabbit.await().until("the delivery is lost", () -> ofDelivery.timesFired() == 1);
        RabbitRequestFaults acks = node.request(RabbitRequest.ACK).queue(queue).once();
        for (Supplier<Fault> injection : List.<Supplier<Fault>>of(acks::loseRequest, acks::loseAnswer)) {
            Fault fault = injection.get();
            Channel consumer = open(factory);
            Delivery delivery = next(consume(consumer, queue, false));
            assertThat(delivery.getEnvelope().isRedeliver()).isTrue();
            consumer.basicAck(delivery.getEnvelope().getDeliveryTag(), false);
            rabbit.await().until("the connection is reset", () -> !consumer.isOpen());
            assertThat(fault.timesFired()).isOne();
        }
        rabbit.await().until("the consumers are gone", () -> rabbit.queue(queue).consumerCount() == 0);
        assertThat(rabbit.queue(queue))
                .extracting(QueueView::readyCount, QueueView::unacknowledgedCount)
                .containsOnly(0);
    }

    @Test
    void alarmBlocksAPublisherUntilItEnds(RabbitCluster rabbit, Channel channel) throws Exception {
        String queue = declare(channel, "blocked");
        BlockingQueue<String> reasons = new LinkedBlockingQueue<>();
        channel.getConnection().addBlockedListener(reasons::add, () -> {});
        channel.confirmSelect();
        Fault alarm = rabbit.faults().on(rabbit.node(1)).diskAlarm();
        send(channel, queue, "a coat");
        assertThat(reasons.poll(Clients.LIMIT_MILLIS, TimeUnit.MILLISECONDS)).isEqualTo("low on disk");
        assertThat(rabbit.queue(queue).readyCount()).isZero();
        alarm.close();
        assertThat(channel.waitForConfirms(Clients.LIMIT_MILLIS)).isTrue();
    }

    @Test
    void realNodeAnswersAnUnknownProtocol(RabbitCluster rabbit) throws Exception {
        int port = Integer.parseInt(rabbit.node(1).address().split(":", 2)[1]);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(Clients.LIMIT_MILLIS);
            socket.getOutputStream().write("AMQP\7\7\7\7".getBytes(UTF_8));
            assertThat(socket.getInputStream().readAllBytes())
                    .asString(UTF_8)
                    .startsWith("AMQP")
                    .hasSize(8);
        }
    }

    @Test
    void engineRefusesWhatARealNodeCannotDo(RabbitCluster rabbit) {
        List<Runnable> calls = List.of(
                rabbit::history,
                rabbit.node(1)::powerLoss,
                () -> rabbit.messages("orders"),
                () -> rabbit.faults().plant(RabbitBug.DROPS_MESSAGES_OF_CLOSED_CHANNELS));
        assertThat(calls)
                .allSatisfy(call -> assertThatThrownBy(call::run)
                        .isInstanceOf(UnsupportedOperationException.class)
                        .hasMessageContaining("is not supported by engine rabbitmq"));
    }

    @Test
    void programThatIsMissingOrEndsIsNamedWithItsSetting(@TempDir Path folder) throws Exception {
        Path program = folder.resolve("rabbitmq-server");
        RabbitClusterBuilder builder = Builders.withDefaultSettings(
                RabbitCluster.builder().engine("rabbitmq").nodes(1),
                Map.of("embeddedrabbit.server", program.toString()));
        assertThatThrownBy(builder::start)
                .hasMessage("embeddedrabbit.server: " + program + " (expected: the path of rabbitmq-server)");
        Files.writeString(program, "#!/bin/sh\necho no Erlang\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        assertThatThrownBy(builder::start)
                .hasMessageStartingWith(program + " has ended (expected: RabbitMQ 4.2")
                .hasMessageEndingWith("no Erlang");
    }
}
