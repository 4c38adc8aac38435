package io.embeddedcluster.jms.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.jms.JmsBroker;
import io.embeddedcluster.jms.JmsCluster;
import io.embeddedcluster.jms.JmsRequest;
import io.embeddedcluster.jms.internal.library.Brokers;
import io.embeddedcluster.jms.internal.library.Library;
import io.embeddedcluster.jms.internal.library.SeenBroker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Sends the same bad bytes to a broker behind the relay, and to a broker without a relay. */
@Tag("comparison")
class BrokenFramesTest {

    private static final int WAIT_MILLIS = 30_000;
    private static final int BROKER_INFO = 2;
    private static final String CORE = hex("ARTEMIS");
    private static final String AMQP = hex("AMQP") + "00010000";
    private static final String AMQP_OPEN = AMQP + "0000001102000000005310c00401a10163";
    private static final String AMQP_CLOSE = "0000000c0200000000531845";
    private static final String OPENWIRE = "0000000e01" + hex("ActiveMQ") + "0000000c00";
    private static final String OPENWIRE_END = "000000060b0000000200";
    private static final String STOMP = hex("CONNECT\naccept-version:1.2\nhost:localhost\n\n\0");

    private static final Map<String, String> INPUTS = new TreeMap<>(Map.ofEntries(
            Map.entry("no protocol", "ff".repeat(16)),
            Map.entry("CORE with an unknown packet", CORE + "00000009640000000000000001"),
            Map.entry("CORE with a short session", CORE + "0000000a1e000000000000000100"),
            Map.entry("CORE with a negative size", CORE + "ffffffff00"),
            Map.entry("AMQP 0-9-1", hex("AMQP") + "00000901"),
            Map.entry("AMQP with a small size", AMQP_OPEN + "0000000302000000"),
            Map.entry("AMQP with an unknown performative", AMQP_OPEN + "0000000c0200000000539945" + AMQP_CLOSE),
            Map.entry("AMQP with an unknown type", AMQP_OPEN + "0000000c0200000000531101"),
            Map.entry("OpenWire with an unknown command", OPENWIRE + "00000006630000000101" + OPENWIRE_END),
            Map.entry("OpenWire with an unknown field", OPENWIRE + "000000080400000001010163" + OPENWIRE_END),
            Map.entry("STOMP with an unknown command", STOMP + hex("GUESS\n\n\0")),
            Map.entry("STOMP without a destination", STOMP + hex("SEND\nreceipt:1\n\n\0DISCONNECT\n\n\0"))));

    @ParameterizedTest
    @EnumSource
    void clientGetsTheAnswerOfTheBroker(JmsBroker broker) throws Exception {
        try (JmsCluster cluster = JmsCluster.builder().broker(broker).start();
                Brokers bare = new Brokers(Library.valueOf(broker.name()), Map.of())) {
            String bareAddress = SeenBroker.start(bare.add("broker"), Map.of()).address();
            cluster.faults().on(cluster.active()).request(JmsRequest.SEND).record();

            for (Map.Entry<String, String> input : INPUTS.entrySet()) {
                assertThat(answer(cluster.addresses(), input.getValue()))
                        .as(input.getKey())
                        .isEqualTo(answer(bareAddress, input.getValue()));
            }
            try (Client client = new Way(broker, Way.Kind.OPENWIRE).connect(cluster, false)) {
                client.send(new Destination(false, "orders"), "order");
            }
            assertThat(cluster.messages("orders")).containsExactly("order");
        }
    }

    /** {@return the words that the broker sends before it ends the connection, without its ids} */
    private static String answer(String address, String input) throws IOException {
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        try (Socket socket = new Socket(
                InetAddress.getLoopbackAddress(), URI.create("tcp://" + address).getPort())) {
            socket.setSoTimeout(WAIT_MILLIS);
            socket.getOutputStream().write(HexFormat.of().parseHex(input));
            socket.getInputStream().transferTo(answer);
        } catch (SocketException reset) {
            // A broker can end the connection while it has unread bytes.
        }
        ByteBuffer bytes = ByteBuffer.wrap(answer.toByteArray());
        return (input.startsWith(OPENWIRE)
                        ? withoutIntroduction(bytes)
                        : StandardCharsets.ISO_8859_1.decode(bytes).toString())
                .replaceAll("[\\w.:/-]*\\d[\\w.:-]*", "")
                .replaceAll("[^A-Za-z]+", " ")
                .strip();
    }

    /** Classic introduces itself on another thread, so the end of the connection can come first. */
    private static String withoutIntroduction(ByteBuffer frames) {
        StringBuilder rest = new StringBuilder();
        while (frames.hasRemaining()) {
            ByteBuffer frame = Frames.take(frames, frames.getInt());
            if (frame.get(0) != BROKER_INFO) {
                rest.append(StandardCharsets.ISO_8859_1.decode(frame));
            }
        }
        return rest.toString();
    }

    private static String hex(String text) {
        return HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
    }
}
