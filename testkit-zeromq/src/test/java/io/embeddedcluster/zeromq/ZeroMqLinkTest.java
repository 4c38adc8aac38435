package io.embeddedcluster.zeromq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.zeromq.SocketType;
import org.zeromq.ZMQ;

/** The start and the end of a link, its place in a world, and the faults of its connections. */
class ZeroMqLinkTest extends LinkTestBase {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ipc:///feed",
                "inproc://feed",
                "127.0.0.1:5555",
                "tcp://127.0.0.1:*",
                "tcp://127.0.0.1:0",
                "tcp://127.0.0.1:65536"
            })
    void endpointMustBeOfTcpWithAPort(String endpoint) {
        assertThatThrownBy(() -> ZeroMq.start("feed", endpoint, 0, 0))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("endpoint: \"" + endpoint + "\" (expected: tcp://host:port");
    }

    @Test
    void wrongArgumentsAreNamed() {
        assertThatThrownBy(() -> ZeroMq.start("My feed", "", 0, 0))
                .hasMessageStartingWith("link: \"My feed\" (expected: a word");
        assertThatThrownBy(() -> ZeroMq.start("feed", "", -1, 0)).hasMessage("port: -1 (expected: 0 to 65535)");
        assertThatThrownBy(() -> link.faults().message().delay(Duration.ZERO))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(link.nodes().get(0)::kill).isInstanceOf(UnsupportedOperationException.class);
    }

    @Test
    void takenPortIsNamed() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> ZeroMq.start("feed", "", taken.getLocalPort(), 0))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageStartingWith("feed cannot take 127.0.0.1:" + taken.getLocalPort());
        }
    }

    @Test
    void linkDoesNotLeadToItself() {
        String free = link.boundEndpoint();
        int port = URI.create(free).getPort();
        link.close();

        assertThatThrownBy(() -> ZeroMq.start("loop", free, port, 0))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("port: " + port + " (expected: another port than that of the socket that binds)");
    }

    @Test
    void linkOfAWorldIsCheckedAndEndsWithIt() {
        ZMQ.Socket receiver = bind(SocketType.PULL);
        ZMQ.Socket sender = socket(SocketType.PUSH);
        ZeroMqLink outer;
        try (World world = World.of(link)) {
            Effects<String> shipped = world.effects("shipped");
            outer = ZeroMq.link(world, "outer", link.endpoint().replace("127.0.0.1", "*"));
            outer.faults().message().once().drop();
            sender.connect(outer.endpoint());

            send(sender, "a", "b");
            shipped.add(receive(receiver));

            assertThat(link.summary()).contains("at feed: 1 passed, 0 lost");
            assertThat(outer.summary()).contains("at outer: 1 passed, 1 lost (\"a\")");
            assertThatThrownBy(link::check).hasMessageContaining("nothing to check");
            assertThatThrownBy(world::check).hasMessageContaining("compared nothing");
            assertThat(shipped.check().happenedOnceFor("feed").isValid()).isTrue();
            assertThatThrownBy(() -> shipped.check().happenedOnceFor("outer"))
                    .hasMessageContaining("\"a\" was never shipped");
            assertThatThrownBy(() -> ZeroMq.link(world, "outer", link.endpoint()))
                    .hasMessageStartingWith("link: \"outer\"");
        }
        assertThatThrownBy(outer::summary).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void receiverThatDoesNotReadStopsTheSender() {
        ZMQ.Socket receiver = socket(SocketType.PULL);
        receiver.setRcvHWM(1);
        receiver.bind(link.boundEndpoint());
        ZMQ.Socket sender = socket(SocketType.PUSH);
        sender.setSndHWM(1);
        sender.connect(link.endpoint());
        send(sender, "first");
        expect(receiver, "first");
        sender.setSendTimeOut(200);
        byte[] block = new byte[1 << 20];
        int sentCount = 0;

        while (sender.send(block)) {
            assertThat(++sentCount).as("MiB on their way").isLessThan(200);
        }

        for (int i = 0; i < sentCount; i++) {
            assertThat(receiver.recv()).hasSize(block.length);
        }
        assertThat(summary()).endsWith((sentCount + 1) + " passed, 0 lost, 0 doubled, 0 reordered");
    }

    @Test
    void heartbeatEndsASilentConnection() {
        ZMQ.Socket receiver = bind(SocketType.PULL);
        ZMQ.Socket sender = socket(SocketType.PUSH);
        sender.setHeartbeatIvl(300);
        sender.setHeartbeatTimeout(250); // JeroMQ 0.6.0 can lose a time-out that is longer than the interval

        sender.connect(link.endpoint());
        send(sender, "a");
        expect(receiver, "a");

        Fault silence = link.faults().connections().silence();

        link.await()
                .until(
                        "a new connection carries a message",
                        () -> sender.send("b", ZMQ.DONTWAIT) && receiver.recvStr(ZMQ.DONTWAIT) != null);
        assertThat(silence.timesFired()).isOne();
        assertThat(summary()).contains(MORE_MAY_BE_LOST);
    }
}
