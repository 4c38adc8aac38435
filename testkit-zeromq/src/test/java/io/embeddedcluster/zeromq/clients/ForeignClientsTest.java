package io.embeddedcluster.zeromq.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.zeromq.ZeroMq;
import io.embeddedcluster.zeromq.ZeroMqLink;
import io.embeddedcluster.zeromq.ZeroMqMessageFaults;
import io.embeddedcluster.zeromq.clients.ForeignSocket.Library;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;

/** The sockets of pyzmq and zeromq.js, which speak ZMTP 3.1, work through a link and meet its faults. */
@Tag("zeromq-clients")
@Timeout(120)
class ForeignClientsTest {

    private static final String SUBSCRIPTION = "\1gold";
    private static final int LIMIT_MILLIS = 30_000;

    private final ZeroMqLink link = ZeroMq.start("feed", "", 0, 0);
    private final ZeroMqMessageFaults messages = link.faults().message();
    private final List<ForeignSocket> sockets = new ArrayList<>();

    @AfterEach
    void close() {
        sockets.forEach(ForeignSocket::close);
        link.close();
    }

    @ParameterizedTest
    @CsvSource({"PYZMQ, ZEROMQ_JS", "ZEROMQ_JS, PYZMQ"})
    void checkNamesWhatTheFaultsHaveDoneToWholeMessages(Library binder, Library caller) throws Exception {
        ForeignSocket pull = bind(binder, "PULL");
        ForeignSocket push = connect(caller, "PUSH", "heartbeat=10000");
        String large = "large " + "x".repeat(300_000) + " größe";
        List<Fault> faults = List.of(
                messages.topic("hat").drop(),
                messages.topic("sock").duplicate(),
                messages.topic("scarf").delay(Duration.ofSeconds(1)));

        push.send(large, "hat red", "sock  blue", "scarf green", "coat");

        pull.assertReceives(large, "sock  blue", "sock  blue", "coat", "scarf green");
        assertThat(faults).allMatch(fault -> fault.timesFired() == 1);
        assertThat(link.summary())
                .isEqualTo(
                        "messages at feed: 4 passed, 1 lost (\"hat|red\"), 1 doubled (\"sock||blue\"), 1 reordered (\"scarf|green\")");
    }

    /** A subscription is a command here. Each new connection repeats it. */
    @ParameterizedTest
    @CsvSource({"PYZMQ, ZEROMQ_JS", "ZEROMQ_JS, PYZMQ"})
    @Tag("comparison")
    void subscriptionsPassAndACutMessageArrivesInNoPart(Library binder, Library caller) throws Exception {
        Fault drop = messages.toBinder().drop();
        ForeignSocket publisher = bind(binder, "XPUB", "verbose=1");
        ForeignSocket subscriber = connect(caller, "SUB", "subscribe=gold");
        publisher.assertReceives(SUBSCRIPTION);
        Fault cut = messages.fromBinder().once().cut();

        publisher.send("gold 1 " + "x".repeat(100));
        publisher.skipUntil(SUBSCRIPTION);
        publisher.send("gold 2");

        subscriber.assertReceives("gold 2");
        assertThat(cut.timesFired()).isOne();
        assertThat(drop.timesFired()).isZero();
    }

    /** JeroMQ speaks ZMTP 3.0, so the subscription is a message. */
    @ParameterizedTest
    @EnumSource
    @Tag("comparison")
    void subscriptionForJeroMqPassesToo(Library library) throws Exception {
        Fault drop = messages.toBinder().drop();
        try (ZContext context = new ZContext()) {
            ZMQ.Socket publisher = context.createSocket(SocketType.XPUB);
            publisher.setReceiveTimeOut(LIMIT_MILLIS);
            publisher.bind(link.boundEndpoint());
            ForeignSocket subscriber = connect(library, "SUB", "subscribe=gold");

            assertThat(publisher.recvStr()).isEqualTo(SUBSCRIPTION);
            publisher.send("gold 1");
            subscriber.assertReceives("gold 1");
        }
        assertThat(drop.timesFired()).isZero();
    }

    @ParameterizedTest
    @EnumSource
    @Tag("comparison")
    void onlyASubscriberWithHeartbeatsRecoversFromSilence(Library library) throws Exception {
        ForeignSocket publisher = bind(library, "XPUB", "verbose=1");
        ForeignSocket careless = connect(library, "SUB", "subscribe=gold");
        publisher.assertReceives(SUBSCRIPTION);
        ForeignSocket careful = connect(library, "SUB", "subscribe=gold", "heartbeat=500");
        publisher.assertReceives(SUBSCRIPTION);

        Fault silence = link.faults().connections().silence();
        publisher.assertReceives(SUBSCRIPTION);
        publisher.send("gold 1");
        careful.assertReceives("gold 1");
        assertThat(silence.timesFired()).isEqualTo(2);

        careful.close();
        link.faults().connections().reset();
        publisher.skipUntil(SUBSCRIPTION);
        publisher.send("gold 2");
        careless.assertReceives("gold 2");
    }

    @ParameterizedTest
    @EnumSource
    @Tag("comparison")
    void routerWithHandoverHearsADealerThatAloneHasGotAReset(Library library) throws Exception {
        ForeignSocket router = bind(library, "ROUTER", "handover=1");
        ForeignSocket dealer = connect(library, "DEALER", "identity=shop");
        dealer.send("coat");
        router.assertReceives("shop coat");

        Fault reset = link.faults().toBinder().resetSender();
        link.await().until("the dealer has connected again", () -> handshakeCount() == 2);
        dealer.send("hat");

        router.assertReceives("shop hat");
        router.send("shop thanks");
        dealer.assertReceives("thanks");
        assertThat(reset.timesFired()).isOne();
    }

    @ParameterizedTest
    @CsvSource({"PYZMQ, ZEROMQ_JS", "ZEROMQ_JS, PYZMQ"})
    @Tag("comparison")
    void curveRefusesFaultsOfMessagesAndObeysFaultsOfBytes(Library binder, Library caller) throws Exception {
        ZMQ.Curve.KeyPair server = ZMQ.Curve.generateKeyPair();
        ZMQ.Curve.KeyPair client = ZMQ.Curve.generateKeyPair();
        ForeignSocket pull = bind(binder, "PULL", "curve-server=1", "secret-key=" + server.secretKey);
        ForeignSocket push = connect(
                caller,
                "PUSH",
                "server-key=" + server.publicKey,
                "public-key=" + client.publicKey,
                "secret-key=" + client.secretKey);
        push.send("coat red");
        pull.assertReceives("coat red");

        assertThatThrownBy(messages::drop)
                .isInstanceOf(UnsupportedOperationException.class)
                .hasMessageContaining("encrypted with CURVE");
        try (Fault cut = link.faults().toBinder().cut()) {
            push.send("hat");
            link.await().until("the cut holds data back", () -> cut.timesFired() > 0);
        }
        pull.assertReceives("hat");
        assertThat(link.summary()).contains("cannot count");
    }

    private long handshakeCount() {
        return link.journal().entries().stream()
                .filter(entry -> entry.kind().equals("connection-ready"))
                .count();
    }

    private ForeignSocket bind(Library library, String type, String... options)
            throws IOException, InterruptedException {
        return open(library, Stream.of(type, "bind", link.boundEndpoint()), options);
    }

    private ForeignSocket connect(Library library, String type, String... options)
            throws IOException, InterruptedException {
        return open(library, Stream.of(type, "connect", link.endpoint()), options);
    }

    private ForeignSocket open(Library library, Stream<String> place, String... options)
            throws IOException, InterruptedException {
        ForeignSocket socket = new ForeignSocket(
                library, Stream.concat(place, Stream.of(options)).toList());
        sockets.add(socket);
        socket.assertReceives("ready");
        return socket;
    }
}
