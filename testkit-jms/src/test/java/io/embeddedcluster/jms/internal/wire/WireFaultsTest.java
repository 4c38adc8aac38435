package io.embeddedcluster.jms.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.jms.JmsCluster;
import io.embeddedcluster.jms.JmsRequest;
import io.embeddedcluster.jms.JmsRequestFaults;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each fault with each client, on each broker that serves the client. */
@Tag("comparison")
class WireFaultsTest extends WireTestBase {

    private static final String WAYS = "io.embeddedcluster.jms.internal.wire.Way#all";

    @ParameterizedTest
    @MethodSource(WAYS)
    void senderCannotTellALostSendFromALostReceipt(Way way) throws Exception {
        failingSend(way, "lost", JmsRequestFaults::loseRequest);
        failingSend(way, "stored", JmsRequestFaults::loseAnswer);
        failingSend(way, "also stored", JmsRequestFaults::closeAfter);

        assertThat(stored(way)).containsExactly("stored", "also stored");
    }

    private void failingSend(Way way, String text, Function<JmsRequestFaults, Fault> kind) throws Exception {
        Client client = connect(way, false);
        try (Fault fault = kind.apply(next(way, JmsRequest.SEND))) {
            assertThatThrownBy(() -> client.send(queue, text))
                    .isInstanceOfAny(jakarta.jms.JMSException.class, IOException.class);
            assertThat(fault.timesFired()).isOne();
        }
    }

    @ParameterizedTest
    @MethodSource(WAYS)
    void droppedSendAndDroppedReceiptLetTheSenderWaitUntilTheConnectionEnds(Way way) throws Exception {
        Future<?> lost = sendInto(way, "lost", next(way, JmsRequest.SEND).dropRequest());
        Future<?> stored = sendInto(way, "stored", next(way, JmsRequest.SEND).dropResponse());

        assertThat(stored(way)).containsExactly("stored");
        assertThat(List.of(lost.isDone(), stored.isDone())).containsOnly(false);
        resetConnections(way);
        assertThatThrownBy(lost::get).isInstanceOf(ExecutionException.class);
        assertThatThrownBy(stored::get).isInstanceOf(ExecutionException.class);
    }

    @ParameterizedTest
    @MethodSource(WAYS)
    void heldSendArrivesAfterALaterSend(Way way) throws Exception {
        Fault hold = next(way, JmsRequest.SEND).hold();
        Future<?> first = sendInto(way, "first", hold);
        connect(way, false).send(queue, "second");
        hold.close();
        first.get();

        assertThat(stored(way)).containsExactly("second", "first");
    }

    @ParameterizedTest
    @MethodSource(WAYS)
    void delayedFramesArriveInTheirOrder(Way way) throws Exception {
        Duration delay = Duration.ofMillis(30);
        List<Fault> faults = List.of(
                next(way, JmsRequest.SEND).delayRequest(delay),
                next(way, JmsRequest.SEND).delayResponse(delay),
                next(way, JmsRequest.ACKNOWLEDGE).delayRequest(delay),
                next(way, JmsRequest.ACKNOWLEDGE).delayResponse(delay),
                faults(way).messages().about(queue.name()).once().delay(delay));
        List<String> texts = IntStream.range(0, 50).mapToObj(String::valueOf).toList();
        Client client = connect(way, false);
        for (String text : texts) {
            client.send(queue, text);
        }
        client.subscribe(queue);

        for (String text : texts) {
            assertThat(client.receive()).isEqualTo(text);
        }
        awaitStored(way);
        faults.forEach(fault -> awaitFired(way, fault));
    }

    @ParameterizedTest
    @MethodSource(WAYS)
    void messageComesAgainOnlyIfItsAcknowledgementIsLost(Way way) throws Exception {
        connect(way, false).send(queue, "order");

        receiveInto(way, next(way, JmsRequest.ACKNOWLEDGE).loseRequest());
        assertThat(stored(way)).containsExactly("order");
        receiveInto(way, next(way, JmsRequest.ACKNOWLEDGE).loseAnswer());
        awaitStored(way);
    }

    @ParameterizedTest
    @MethodSource(WAYS)
    void lostDeliveryGoesToTheNextConsumer(Way way) throws Exception {
        connect(way, false).send(queue, "order");

        receiveInto(way, faults(way).messages().about(queue.name()).once().loseMessage());
        Client next = connect(way, false);
        next.subscribe(queue);
        assertThat(next.receive()).isEqualTo("order");
    }

    private void receiveInto(Way way, Fault fault) throws Exception {
        Client client = connect(way, false);
        var _ = inBackground(() -> {
            client.subscribe(queue);
            return client.receive();
        });
        awaitFired(way, fault);
        cluster(way).await().until("the consumer is gone", () -> cluster(way).consumerCount(queue.name()) == 0);
    }

    @ParameterizedTest
    @MethodSource(WAYS)
    void noDeliveryFollowsADroppedDelivery(Way way) throws Exception {
        Client consumer = connect(way, false);
        consumer.subscribe(queue);
        Future<String> received = inBackground(consumer::receive);
        Fault drop = faults(way).messages().about(queue.name()).once().drop();
        Client producer = connect(way, false);
        producer.send(queue, "first");
        awaitFired(way, drop);
        producer.send(queue, "second");
        resetConnections(way);

        assertThatThrownBy(received::get).isInstanceOf(ExecutionException.class);
        assertThat(stored(way)).containsExactly("first", "second");
    }

    @ParameterizedTest
    @MethodSource(WAYS)
    void clientCannotTellALostCommitFromALostAnswer(Way way) throws Exception {
        failingCommit(way, "lost", JmsRequestFaults::loseRequest);
        failingCommit(way, "stored", JmsRequestFaults::loseAnswer);

        assertThat(stored(way)).containsExactly("stored");
    }

    private void failingCommit(Way way, String text, Function<JmsRequestFaults, Fault> kind) throws Exception {
        Client client = connect(way, true);
        client.send(queue, text);
        Fault fault = kind.apply(next(way, JmsRequest.COMMIT));
        assertThatThrownBy(client::commit).isInstanceOfAny(jakarta.jms.JMSException.class, IOException.class);
        assertThat(fault.timesFired()).isOne();
    }

    @ParameterizedTest
    @MethodSource(WAYS)
    void connectAndSubscribeFailWithTheirConnection(Way way) throws Exception {
        Fault ofConnect = faults(way).request(JmsRequest.CONNECT).once().loseAnswer();
        assertThatThrownBy(() -> connect(way, false))
                .isInstanceOfAny(jakarta.jms.JMSException.class, IOException.class);
        Client client = connect(way, false);
        Fault ofSubscribe = next(way, JmsRequest.SUBSCRIBE).loseAnswer();
        assertThatThrownBy(() -> client.subscribe(queue))
                .isInstanceOfAny(jakarta.jms.JMSException.class, IOException.class);

        assertThat(List.of(ofConnect.timesFired(), ofSubscribe.timesFired())).containsOnly(1L);
    }

    /** A client with failover sends the message again, or reports an error. */
    @ParameterizedTest
    @MethodSource(WAYS)
    void confirmedMessagesOutliveAKillAtASend(Way way) throws Exception {
        ClusterNode node = cluster(way).brokers().get(0);
        Client client = closedLater(way.connectWithFailover(cluster(way)));
        client.send(queue, "before");
        Fault crash = next(way, JmsRequest.SEND).serveAndCrash();
        Future<?> unsure = inBackground(() -> send(client, "unsure"));
        cluster(way).await().until("the node is dead", () -> !node.isRunning());
        node.start();
        cluster(way).await().isRecovered();
        cluster(way).await().until("the send has ended", unsure::isDone);
        (way.kind() == Way.Kind.STOMP ? connect(way, false) : client).send(queue, "after");

        assertThat(crash.timesFired()).isOne();
        assertThat(stored(way).stream().distinct()).containsExactly("before", "unsure", "after");
    }

    private Future<?> sendInto(Way way, String text, Fault fault) throws Exception {
        Client client = connect(way, false);
        Future<?> sent = inBackground(() -> send(client, text));
        awaitFired(way, fault);
        return sent;
    }

    private String send(Client client, String text) throws Exception {
        client.send(queue, text);
        return text;
    }

    private void resetConnections(Way way) {
        JmsCluster cluster = cluster(way);
        cluster.faults().between(cluster.faults().clients(), cluster.active()).reset();
    }

    private static <T> Future<T> inBackground(Callable<T> step) {
        FutureTask<T> task = new FutureTask<>(step);
        new Thread(task, "client").start();
        return task;
    }
}
