package io.embeddedcluster.zeromq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.Fault;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.zeromq.SocketType;
import org.zeromq.ZMQ;
import org.zeromq.ZMQException;

/** The failures that docs/zeromq.md lists, each with its fault. {@link ZeroMqLinkTest} has the silent connection. */
class ProductionFailuresTest extends LinkTestBase {

    @Test
    void replyAfterAResetNeverReachesTheRequester() {
        ZMQ.Socket server = bind(SocketType.REP);
        ZMQ.Socket client = connect(SocketType.REQ);
        send(client, "price?");
        expect(server, "price?");

        assertThat(link.faults().connections().reset()).isOne();

        awaitEntries("connection-ready", 2);
        send(server, "1");
        client.setReceiveTimeOut(100);
        assertThat(client.recvStr()).isNull();
        assertThatThrownBy(() -> client.send("price?")).isInstanceOf(ZMQException.class);
    }

    @Test
    void publisherDropsMessagesDuringASlowHandshake() {
        Fault latency = link.faults().connections().latency(Duration.ofHours(1));
        ZMQ.Socket publisher = bind(SocketType.XPUB);
        ZMQ.Socket subscriber = socket(SocketType.SUB);
        subscriber.subscribe("");
        subscriber.connect(link.endpoint());
        link.await().until("the greeting waits", () -> latency.timesFired() > 0);

        send(publisher, "early");
        latency.close();
        expect(publisher, "\1");
        send(publisher, "late");

        expect(subscriber, "late");
        assertThat(summary()).contains("1 passed, 0 lost");
    }

    @Test
    void publisherLeavesAGapWhileTheLinkIsCut() {
        ZMQ.Socket publisher = socket(SocketType.XPUB);
        publisher.setSndHWM(2);
        publisher.bind(link.boundEndpoint());
        ZMQ.Socket subscriber = connect(SocketType.SUB);
        subscriber.subscribe("");
        expect(publisher, "\1");
        Fault cut = link.faults().fromBinder().cut();
        byte[] block = new byte[1 << 20];
        IntStream.range(0, 100).forEach(number -> publisher.send(block));
        link.await().until("the cut holds a block", () -> cut.timesFired() > 0);

        cut.close();

        List<Integer> sizes = new ArrayList<>();
        link.await()
                .until(
                        "the end arrives",
                        () -> publisher.send("end") && sizes.add(subscriber.recv().length) && sizes.contains(3));
        assertThat(sizes).filteredOn(size -> size == block.length).hasSizeBetween(1, 99);
        assertThat(summary()).contains(" 0 lost");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void routerHearsAReturningDealerOnlyWithHandover(boolean hasHandover) {
        ZMQ.Socket router = socket(SocketType.ROUTER);
        router.setRouterHandover(hasHandover);
        router.bind(link.boundEndpoint());
        ZMQ.Socket dealer = socket(SocketType.DEALER);
        dealer.setIdentity("worker".getBytes(StandardCharsets.UTF_8));
        dealer.connect(link.endpoint());
        send(dealer, "first");
        expect(router, "worker|first");

        Fault reset = link.faults().toBinder().resetSender();

        awaitEntries("connection-ready", 2);
        send(dealer, "second");
        awaitSummary("2 passed");
        router.setReceiveTimeOut(hasHandover ? PATIENCE_MILLIS : 100);
        assertThat(router.recvStr()).isEqualTo(hasHandover ? "worker" : null);
        assertThat(reset.timesFired()).isOne();
    }
}
