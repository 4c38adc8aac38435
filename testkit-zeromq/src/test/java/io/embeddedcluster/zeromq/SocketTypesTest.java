package io.embeddedcluster.zeromq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.Fault;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.zeromq.SocketType;
import org.zeromq.ZMQ;

/** The sockets of JeroMQ, which speak ZMTP 3.0, work through a link, and the link finds their messages. */
class SocketTypesTest extends LinkTestBase {

    @ParameterizedTest
    @CsvSource({"PUSH, PULL, true", "PUSH, PULL, false", "PAIR, PAIR, true", "DEALER, DEALER, false"})
    void faultsTakeWholeMessages(SocketType from, SocketType to, boolean senderBinds) {
        ZMQ.Socket bound = bind(senderBinds ? from : to);
        ZMQ.Socket connected = connect(senderBinds ? to : from);
        Fault drop = link.faults().message().topic("b").drop();
        Fault twice = link.faults().message().topic("c").duplicate();

        send(senderBinds ? bound : connected, "a|1", "b||2", "c|3|", "");

        expect(senderBinds ? connected : bound, "a|1", "c|3|", "c|3|", "");
        assertThat(List.of(drop.timesFired(), twice.timesFired())).containsOnly(1L);
        assertThat(summary())
                .isEqualTo("messages at feed: 3 passed, 1 lost (\"b||2\"), 1 doubled (\"c|3|\"), 0 reordered");
    }

    @ParameterizedTest
    @CsvSource({"CLIENT, SERVER", "SCATTER, GATHER", "CHANNEL, CHANNEL"})
    void draftSocketsLoseOneMessage(SocketType from, SocketType to) {
        ZMQ.Socket receiver = bind(to);
        Fault drop = link.faults().message().onCall(2).drop();

        send(connect(from), "a", "b", "c");

        expect(receiver, "a", "c");
        assertThat(drop.timesFired()).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void subscriptionsAreLeftAlone(boolean publisherBinds) {
        Fault drop = link.faults().message().drop();
        ZMQ.Socket bound = bind(publisherBinds ? SocketType.XPUB : SocketType.XSUB);
        ZMQ.Socket connected = connect(publisherBinds ? SocketType.XSUB : SocketType.XPUB);
        ZMQ.Socket publisher = publisherBinds ? bound : connected;
        ZMQ.Socket subscriber = publisherBinds ? connected : bound;
        send(subscriber, "\1gold");
        // A socket notices a new connection only when its thread calls it.
        link.await()
                .until(
                        "the subscription arrives",
                        () -> subscriber.getEvents() >= 0 && "\1gold".equals(publisher.recvStr(ZMQ.DONTWAIT)));
        send(subscriber, "no subscription", "\0gold");

        expect(publisher, "\0gold");
        assertThat(drop.timesFired()).isOne();
        assertThat(summary()).contains("0 passed, 1 lost (\"no subscription\")");
    }

    @Test
    void eachSubscriberHasItsOwnCopy() {
        ZMQ.Socket publisher = bind(SocketType.XPUB);
        publisher.setXpubVerbose(true);
        List<ZMQ.Socket> subscribers = List.of(connect(SocketType.SUB), connect(SocketType.SUB));
        subscribers.forEach(subscriber -> subscriber.subscribe("gold"));
        expect(publisher, "\1gold", "\1gold");
        Fault drop = link.faults().message().once().drop();
        send(publisher, "tin|0", "gold|1");
        awaitSummary("1 passed, 1 lost");
        send(publisher, "gold|2");

        assertThat(subscribers.stream().map(LinkTestBase::receive)).containsExactlyInAnyOrder("gold|1", "gold|2");
        assertThat(drop.timesFired()).isOne();
    }

    @Test
    void plainPublisherCanConnect() {
        ZMQ.Socket subscriber = bind(SocketType.SUB);
        subscriber.subscribe("");
        ZMQ.Socket publisher = connect(SocketType.PUB);
        Fault twice = link.faults().message().toBinder().duplicate();

        link.await()
                .until("a message arrives", () -> publisher.send("tick") && subscriber.recvStr(ZMQ.DONTWAIT) != null);

        expect(subscriber, "tick");
        assertThat(twice.timesFired()).isPositive();
    }

    @Test
    void envelopeOfARequestIsNoTopic() {
        ZMQ.Socket server = bind(SocketType.REP);
        ZMQ.Socket client = connect(SocketType.REQ);
        client.setReqRelaxed(true);
        client.setReqCorrelate(true);
        Fault drop = link.faults().message().fromBinder().topic("price").once().drop();
        send(client, "price?");
        expect(server, "price?");
        send(server, "price|1");
        awaitSummary("1 lost (\"price|1\")");

        send(client, "price?");
        expect(server, "price?");
        send(server, "price|2");

        expect(client, "price|2");
        assertThat(drop.timesFired()).isOne();
    }

    @Test
    void routerSeesTheIdentityOfItsDealer() {
        ZMQ.Socket router = bind(SocketType.ROUTER);
        ZMQ.Socket dealer = socket(SocketType.DEALER);
        dealer.setIdentity("worker".getBytes(StandardCharsets.UTF_8));
        dealer.connect(link.endpoint());
        Fault twice = link.faults().message().toBinder().duplicate();

        send(dealer, "ready");
        expect(router, "worker|ready", "worker|ready");
        send(router, "worker|job|1", "worker|job|2");

        expect(dealer, "job|1", "job|2");
        assertThat(twice.timesFired()).isOne();
    }

    @Test
    void passwordOfPlainIsNoMessage() {
        ZMQ.Socket receiver = socket(SocketType.PULL);
        receiver.setPlainServer(true);
        receiver.bind(link.boundEndpoint());
        ZMQ.Socket sender = socket(SocketType.PUSH);
        sender.setPlainUsername("shop");
        sender.setPlainPassword("secret");
        sender.connect(link.endpoint());
        Fault drop = link.faults().message().once().drop();

        send(sender, "a", "b");

        expect(receiver, "b");
        assertThat(drop.timesFired()).isOne();
        assertThat(link.journal().entries().toString())
                .contains("connecting=PUSH binding=PULL")
                .doesNotContain("secret");
    }

    @Test
    void curveRefusesFaultsOfMessagesButNotOfBytes() {
        ZMQ.Curve.KeyPair server = ZMQ.Curve.generateKeyPair();
        ZMQ.Curve.KeyPair client = ZMQ.Curve.generateKeyPair();
        ZMQ.Socket receiver = socket(SocketType.PULL);
        receiver.setHandshakeIvl(5_000);
        receiver.setCurveServer(true);
        receiver.setCurveSecretKey(server.secretKey.getBytes(StandardCharsets.US_ASCII));
        receiver.bind(link.boundEndpoint());
        ZMQ.Socket sender = socket(SocketType.PUSH);
        sender.setHandshakeIvl(5_000);
        sender.setCurveServerKey(server.publicKey.getBytes(StandardCharsets.US_ASCII));
        sender.setCurvePublicKey(client.publicKey.getBytes(StandardCharsets.US_ASCII));
        sender.setCurveSecretKey(client.secretKey.getBytes(StandardCharsets.US_ASCII));
        Fault early = link.faults().message().drop();
        Fault latency = link.faults().connections().latency(Duration.ofMillis(1));
        sender.connect(link.endpoint());

        send(sender, "a|1");

        expect(receiver, "a|1");
        assertThat(latency.timesFired()).isPositive();
        String refusal =
                "drop of messages at [feed] is not supported on a connection, because it is encrypted with CURVE (expected: a fault of faults().connections(), which needs no messages)";
        assertThatThrownBy(early::close)
                .isInstanceOf(UnsupportedOperationException.class)
                .hasMessage(refusal);
        assertThatThrownBy(link.faults().message()::drop)
                .isInstanceOf(UnsupportedOperationException.class)
                .hasMessage(refusal);
        assertThat(summary())
                .endsWith("the link cannot count the messages of a connection, because it is encrypted with CURVE");
    }
}
