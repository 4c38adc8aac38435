package io.embeddedcluster.zeromq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.embeddedcluster.internal.host.live.PortReservation;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.zeromq.SocketType;
import org.zeromq.ZMQ;

/** While no socket has bound its endpoint, a link on Linux refuses connections, as TCP does. Elsewhere its check names what may be lost. */
@Tag("portable")
class UnboundEndpointTest extends LinkTestBase {

    private static final int MESSAGE_COUNT = 4_000;
    private static final int LOOK_COUNT = 200;

    @Test
    void pushLosesNothingToAWorkerThatHasNotBound() {
        assumeLinkSeesTheSocket();
        try (ZeroMqLink late = ZeroMq.start("late", "", 0, 1)) {
            ZMQ.Socket worker = bind(SocketType.PULL);
            ZMQ.Socket sender = socket(SocketType.PUSH);
            sender.setImmediate(false); // queues only for connections that are open
            sender.setReconnectIVL(1);
            sender.connect(link.endpoint());
            awaitEntries("connection-ready", 1);
            sender.connect(late.endpoint());

            for (int i = 0; i < MESSAGE_COUNT; i++) {
                send(sender, "job-" + i);
                expect(worker, "job-" + i);
            }

            assertThat(late.summary()).endsWith("0 passed, 0 lost, 0 doubled, 0 reordered");
        }
    }

    @Test
    @DisabledIfEnvironmentVariable(
            named = "UNDER_WINE",
            matches = "true",
            disabledReason = "under Wine, JeroMQ crashes the JVM as it closes a socket, also without the testkit")
    void messagesWaitInTheSenderUntilTheSocketBinds() {
        send(connect(SocketType.PUSH), "a");
        if (PortReservation.isPortable()) {
            awaitSummary("an unknown number lost");
        } else {
            assertThat(attempt(link.endpoint())).isInstanceOf(ConnectException.class);
        }

        expect(bind(SocketType.PULL), "a");
    }

    @Test
    void linkNeverTakesThePortFromTheSocket() throws Exception {
        int port = port(link.boundEndpoint());
        CompletableFuture<Void> looks = CompletableFuture.runAsync(() -> {
            for (int i = 0; i < LOOK_COUNT; i++) {
                link.endpoint();
            }
        });

        while (!looks.isDone()) {
            new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
        }

        assertThat(looks).isCompleted();
    }

    @Test
    void linkOnAChosenPortRefusesFromItsStart() {
        assumeLinkSeesTheSocket();
        String endpoint = link.endpoint();
        link.close();

        try (ZeroMqLink again = ZeroMq.start("again", "", port(endpoint), 1)) {
            assertThat(attempt(endpoint)).isInstanceOf(ConnectException.class);
            assertThat(again.endpoint()).isEqualTo(endpoint);
        }
    }

    @Test
    void linkRefusesAgainAfterTheSocketHasClosed() {
        assumeLinkSeesTheSocket();
        ZMQ.Socket worker = bind(SocketType.PULL);
        String endpoint = link.endpoint();
        ZMQ.Socket sender = connect(SocketType.PUSH);
        send(sender, "a");
        expect(worker, "a");

        worker.close();

        link.await().until("the link refuses", () -> attempt(endpoint) instanceof ConnectException);
    }

    @Test
    void boundSocketGetsNoConnectionOfTheLinkItself() throws IOException {
        assumeLinkSeesTheSocket();
        assertThat(attempt(link.endpoint())).isInstanceOf(ConnectException.class);

        try (ServerSocket bound = new ServerSocket(port(link.boundEndpoint()), 1, InetAddress.getLoopbackAddress());
                Socket client = open(link.endpoint())) {
            client.getOutputStream().write(0xFF);
            try (Socket first = bound.accept()) {
                assertThat(first.getInputStream().read()).isEqualTo(0xFF);
            }
        }
    }

    @Test
    void checkCountsNoLossesAfterAConnectionThatTcpWouldHaveRefused() throws IOException {
        ServerSocket bound = new ServerSocket(port(link.boundEndpoint()), 1, InetAddress.getLoopbackAddress());
        String endpoint = link.endpoint();
        bound.close(); // without any connection, the link cannot notice this

        try (Socket client = open(endpoint)) {
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }

        assertThat(summary())
                .contains("0 passed, an unknown number lost", "accepted a connection while no socket was bound");
        assumeLinkSeesTheSocket();
        assertThatThrownBy(() -> open(link.endpoint())).isInstanceOf(ConnectException.class);
    }

    private static void assumeLinkSeesTheSocket() {
        assumeFalse(PortReservation.isPortable(), "on this system, a link cannot see whether a socket listens");
    }

    private static Throwable attempt(String endpoint) {
        return catchThrowable(() -> open(endpoint).close());
    }

    private static Socket open(String endpoint) throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), port(endpoint));
    }

    private static int port(String endpoint) {
        return URI.create(endpoint).getPort();
    }
}
