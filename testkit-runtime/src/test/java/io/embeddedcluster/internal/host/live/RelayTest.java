package io.embeddedcluster.internal.host.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.Toxic;
import io.embeddedcluster.internal.host.RandomStreams;
import io.embeddedcluster.internal.host.live.Relay.RelayToxic;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;

/** The relay between real sockets. */
@Timeout(20)
@Tag("versions")
class RelayTest {

    private static final String ANY_PORT = "127.0.0.1:0";
    private static final int WAIT_MILLIS = 10_000;

    private final List<Throwable> defects = new CopyOnWriteArrayList<>();
    private final Relay relay = new Relay(defects::add);
    private ServerSocket upstream;
    private String address;

    @BeforeEach
    void open() throws IOException {
        upstream = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        upstream.setSoTimeout(WAIT_MILLIS);
        address = relay.open(ANY_PORT, "localhost:" + upstream.getLocalPort());
    }

    @AfterEach
    void close() throws IOException {
        relay.close();
        upstream.close();
        assertThat(defects).isEmpty();
    }

    private Socket connect() throws IOException {
        HostPort relayed = HostPort.parse(address);
        Socket socket = new Socket(relayed.host(), relayed.port());
        socket.setSoTimeout(WAIT_MILLIS);
        return socket;
    }

    private Socket accept() throws IOException {
        Socket socket = upstream.accept();
        socket.setSoTimeout(WAIT_MILLIS);
        return socket;
    }

    @Test
    void muchPassesInBothDirectionsAndTheEndOfOneSideIsThatOfBoth() throws Exception {
        byte[] much = new byte[20_000_000];
        try (Socket client = connect();
                Socket server = accept()) {
            CompletableFuture<Void> sent = CompletableFuture.runAsync(() -> {
                write(client, much);
            });
            assertThat(server.getInputStream().readNBytes(much.length)).isEqualTo(much);
            assertThat(sent).succeedsWithin(Duration.ofSeconds(10));
            server.getOutputStream().write(7);
            assertThat(client.getInputStream().read()).isEqualTo(7);

            server.shutdownOutput();
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
    }

    private static void write(Socket socket, byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The relay must not buffer an unlimited amount of data. The client has to wait, as on a network without free capacity. */
    @Test
    void aClientThatSendsTooFastHasToWait() throws Exception {
        RelayToxic cut = relay.install(true, new Toxic.Cut(), 1, new RandomStreams(1));
        byte[] much = new byte[30_000_000];
        try (Socket client = connect();
                Socket server = accept()) {
            CompletableFuture<Void> sent = CompletableFuture.runAsync(() -> write(client, much));
            assertThat(sent)
                    .failsWithin(Duration.ofMillis(300))
                    .withThrowableThat()
                    .isInstanceOf(TimeoutException.class);
            cut.remove();
            assertThat(server.getInputStream().readNBytes(much.length)).isEqualTo(much);
            assertThat(sent).succeedsWithin(Duration.ofSeconds(10));
        }
    }

    /** A latency of 1,000 ms must not limit the bandwidth to 1 MB per second. */
    @Test
    void latencyDoesNotLimitTheBandwidth() throws Exception {
        RelayToxic latency =
                relay.install(true, new Toxic.Latency(Duration.ofMinutes(1), Duration.ZERO), 1, new RandomStreams(1));
        byte[] much = new byte[30_000_000];
        try (Socket client = connect();
                Socket server = accept()) {
            assertThat(CompletableFuture.runAsync(() -> write(client, much))).succeedsWithin(Duration.ofSeconds(10));
            latency.remove();
            assertThat(server.getInputStream().readNBytes(much.length)).isEqualTo(much);
        }
    }

    @Test
    void dataFromBeforeTheCloseArrives() throws Exception {
        byte[] first = "hello ".repeat(10_000).getBytes(StandardCharsets.US_ASCII);
        byte[] second = "world".getBytes(StandardCharsets.US_ASCII);
        try (Socket client = connect();
                Socket server = accept()) {
            client.getOutputStream().write(first);
            client.getOutputStream().write(second);
            client.shutdownOutput();
            assertThat(server.getInputStream().readNBytes(first.length)).isEqualTo(first);
            assertThat(server.getInputStream().readAllBytes()).isEqualTo(second);
        }
    }

    @Test
    void toxicsComeAndGoUnderTraffic() throws Exception {
        try (Socket client = connect();
                Socket server = accept()) {
            CompletableFuture<Void> echoes = CompletableFuture.runAsync(() -> {
                for (int i = 0; i < 1_000; i++) {
                    pass(client, server, i % 100);
                    pass(server, client, i % 100);
                }
            });
            for (int i = 0; !echoes.isDone(); i++) {
                relay.install(
                                i % 2 == 0,
                                new Toxic.Latency(Duration.ofMillis(1), Duration.ZERO),
                                1,
                                new RandomStreams(1))
                        .remove();
            }
            assertThat(echoes).isCompleted();
        }
    }

    private static void pass(Socket from, Socket to, int octet) {
        try {
            from.getOutputStream().write(octet);
            assertThat(to.getInputStream().read()).isEqualTo(octet);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void clientsComeAndGoWhileToxicsDo() throws Exception {
        for (int i = 0; i < 200; i++) {
            RelayToxic latency = relay.install(
                    true, new Toxic.Latency(Duration.ofMillis(10), Duration.ZERO), 1, new RandomStreams(1));
            try (Socket client = connect();
                    Socket server = accept()) {
                client.getOutputStream().write(i);
                client.shutdownOutput();
                latency.remove();
                assertThat(server.getInputStream().readAllBytes()).containsExactly(i);
            }
        }
    }

    @Test
    void aClientIsDisconnectedIfTheUpstreamRefuses() throws Exception {
        upstream.close();
        try (Socket client = connect()) {
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void toxicsLieOnOpenConnections() throws Exception {
        try (Socket client = connect();
                Socket server = accept()) {
            InputStream answers = client.getInputStream();
            RelayToxic latency = relay.install(
                    false, new Toxic.Latency(Duration.ofMillis(100), Duration.ZERO), 1, new RandomStreams(1));
            long begin = System.nanoTime();
            server.getOutputStream().write(1);
            assertThat(answers.read()).isEqualTo(1);
            assertThat(System.nanoTime() - begin)
                    .isGreaterThanOrEqualTo(Duration.ofMillis(100).toNanos());
            latency.remove();

            relay.install(false, new Toxic.BlackHole(Duration.ofMillis(50)), 1, new RandomStreams(1));
            assertThat(answers.read()).isEqualTo(-1); // although the server sends nothing
        }
    }

    /** This includes connections that have sent nothing meanwhile. */
    @Test
    void removingABlackHoleClosesItsConnections() throws Exception {
        try (Socket client = connect();
                Socket server = accept()) {
            pass(client, server, 1); // without this, the relay may not have noticed the connection yet
            relay.install(true, new Toxic.BlackHole(Duration.ZERO), 1, new RandomStreams(1))
                    .remove();
            assertThat(client.getInputStream().read()).isEqualTo(-1);
            assertThat(server.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void aToxicThatIsChangedCountsFromThen() throws Exception {
        RelayToxic toxic = relay.install(true, new Toxic.BlackHole(Duration.ZERO), 1, new RandomStreams(1));
        try (Socket client = connect();
                Socket server = accept()) {
            toxic.change(new Toxic.BlackHole(Duration.ofMillis(50)), 1);
            assertThat(client.getInputStream().read()).isEqualTo(-1);
            assertThat(server.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    @DisabledIfEnvironmentVariable(
            named = "WINEHOMEDIR",
            matches = ".*",
            disabledReason = "Wine shows a reset as a close")
    void aResetIsAResetAlsoOfAConnectionThatIsOpenAlready() throws Exception {
        for (boolean isUpstream : List.of(true, false)) {
            try (Socket client = connect();
                    Socket server = accept()) {
                RelayToxic toxic =
                        relay.install(isUpstream, new Toxic.ResetPeer(Duration.ZERO), 1, new RandomStreams(1));
                (isUpstream ? client : server).getOutputStream().write(1);
                assertThatThrownBy(() -> client.getInputStream().read()).isInstanceOf(SocketException.class);
                assertThatThrownBy(() -> server.getInputStream().read()).isInstanceOf(SocketException.class);
                toxic.remove();
            }
        }
    }

    @Test
    void aPortThatIsShutRefusesAndCanBeOpenedAgain() throws Exception {
        try (Socket client = connect();
                Socket server = accept()) {
            relay.shut();
            relay.shut();
            assertThat(client.getInputStream().read()).isEqualTo(-1);
            assertThat(server.getInputStream().read()).isEqualTo(-1);
        }
        assertThatThrownBy(this::connect).isInstanceOf(ConnectException.class);

        assertThat(relay.open(address, "localhost:" + upstream.getLocalPort())).isEqualTo(address);
        try (Socket client = connect();
                Socket server = accept()) {
            client.getOutputStream().write(1);
            assertThat(server.getInputStream().read()).isOne();
        }
    }

    @Test
    void closingThePortAlsoClosesHalfOpenConnections() throws Exception {
        relay.install(true, new Toxic.Cut(), 1, new RandomStreams(1));
        Socket client = connect();
        try (Socket server = accept()) {
            client.close();
            server.setSoTimeout(200);
            assertThatThrownBy(() -> server.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
            relay.shut();
            server.setSoTimeout(WAIT_MILLIS);
            assertThat(server.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void addressesAreReadAsPeopleWriteThem() {
        assertThat(HostPort.parse("localhost:6379")).isEqualTo(new HostPort("localhost", 6379));
        assertThat(HostPort.parse(":0")).isEqualTo(new HostPort("", 0));
        assertThat(HostPort.parse("[::1]:9092")).isEqualTo(new HostPort("::1", 9092));
        for (String wrong : List.of("localhost", "localhost:", "localhost:http", "localhost:70000", "::1:9092", "")) {
            assertThatThrownBy(() -> HostPort.parse(wrong))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("address: \"" + wrong + "\" (expected: host:port)");
        }
    }

    @Test
    void anAddressToListenAtIsOneOfThisMachine() {
        assertThat(Relay.resolve("localhost:80")).isEqualTo("127.0.0.1:80");
        assertThat(Relay.resolve(":80")).isEqualTo("127.0.0.1:80");
        assertThat(Relay.resolve("")).isEqualTo("127.0.0.1:0");
        assertThatThrownBy(() -> Relay.resolve("[::x]:80"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("address: unknown host ::x");
    }

    @Test
    void aPortThatIsTakenIsNamed() {
        try (Relay second = new Relay(defects::add)) {
            assertThatThrownBy(() -> second.open(address, "localhost:1"))
                    .isInstanceOf(UncheckedIOException.class)
                    .hasMessage("listen tcp " + address + ": bind: address already in use");
        }
    }
}
