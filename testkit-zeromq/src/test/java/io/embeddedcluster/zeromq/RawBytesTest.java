package io.embeddedcluster.zeromq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.Toxic;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Both ends are plain TCP sockets, so the tests decide each byte: ZMTP 3.1 as libzmq speaks it, and bytes that no socket would send. */
@Timeout(120)
class RawBytesTest {
    private static final String SIGNATURE = "ff00000000000000017f";
    private static final String REST_OF_GREETING = "0301" + hex("NULL") + "00".repeat(48);

    private final ServerSocket binder = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final ZeroMqLink link = ZeroMq.start("feed", "tcp://127.0.0.1:" + binder.getLocalPort(), 0, 1);
    private final Socket near = new Socket(
            InetAddress.getLoopbackAddress(), URI.create(link.endpoint()).getPort());
    private final Socket far = binder.accept();

    RawBytesTest() throws IOException {
        near.setSoTimeout(LinkTestBase.PATIENCE_MILLIS);
        far.setSoTimeout(LinkTestBase.PATIENCE_MILLIS);
    }

    @AfterEach
    void closeAll() throws IOException {
        try (binder;
                near;
                far) {
            link.close();
        }
    }

    private static String hex(String text) {
        return HexFormat.of().formatHex(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static String frame(int flags, String body) {
        return hex("" + (char) flags + (char) body.length() + body);
    }

    private static String command(String name, String data) {
        return frame(4, (char) name.length() + name + data);
    }

    private static String ready(String type) {
        return command("READY", "\13Socket-Type\0\0\0" + (char) type.length() + type);
    }

    private static void write(Socket from, String bytes) throws IOException {
        from.getOutputStream().write(HexFormat.of().parseHex(bytes));
    }

    private static void expect(Socket at, String bytes) throws IOException {
        assertThat(HexFormat.of().formatHex(at.getInputStream().readNBytes(bytes.length() / 2)))
                .isEqualTo(bytes);
    }

    private static void passes(Socket from, Socket to, String bytes) throws IOException {
        write(from, bytes);
        expect(to, bytes);
    }

    /** Each piece must arrive before the next piece is sent, as between real sockets. */
    private void shakeHands(String nearType, String farType) throws IOException {
        for (String piece : List.of(SIGNATURE, REST_OF_GREETING.substring(0, 2), REST_OF_GREETING.substring(2))) {
            passes(near, far, piece);
            passes(far, near, piece);
        }
        passes(near, far, ready(nearType));
        passes(far, near, ready(farType));
    }

    @Test
    void commandsOfVersion31AreLeftAlone() throws IOException {
        Fault drop = link.faults().message().drop();
        shakeHands("SUB", "PUB");

        passes(near, far, command("SUBSCRIBE", "gold") + command("PING", "\0\0") + command("CANCEL", "gold"));
        write(far, frame(1, "gold") + frame(0, "1") + command("PONG", ""));

        expect(near, command("PONG", ""));
        assertThat(drop.timesFired()).isOne();
        assertThat(link.summary()).isEqualTo("messages at feed: 0 passed, 1 lost (\"gold|1\"), 0 doubled, 0 reordered");
    }

    @Test
    void framesAreFoundIfEachByteArrivesAlone() throws IOException {
        Fault slices = link.faults().connections().add(new Toxic.Slicer(1, 0, Duration.ZERO));
        Fault twice = link.faults().message().duplicate();
        shakeHands("PUSH", "PULL");
        String message = frame(1, "") + "030000000000000100" + "61".repeat(256) + "020000000000000001" + "62";

        write(near, message + frame(0, ""));

        expect(far, message + message + frame(0, "") + frame(0, ""));
        assertThat(twice.timesFired()).isEqualTo(2);
        assertThat(slices.timesFired()).isPositive();
    }

    @Test
    void heartbeatBetweenTwoFramesIsNotDoubled() throws IOException {
        shakeHands("PUSH", "PULL");
        link.faults().message().duplicate();

        write(near, frame(1, "a") + command("PING", "\0\0") + frame(0, "b"));

        expect(far, command("PING", "\0\0") + (frame(1, "a") + frame(0, "b")).repeat(2));
    }

    @Test
    void cutPassesOnHalfOfTheBytesAndClosesBothEnds() throws IOException {
        shakeHands("PUSH", "PULL");
        link.faults().message().cut();

        write(near, frame(0, "abcdef"));

        expect(far, "0006" + hex("ab"));
        assertThat(List.of(far.getInputStream().read(), near.getInputStream().read()))
                .containsOnly(-1);
    }

    @Test
    void unfinishedMessageOfAClosingSenderPassesAndDoesNotCount() throws IOException {
        shakeHands("PUSH", "PULL");
        String beginning = frame(1, "a") + "0005" + hex("bc");

        write(near, beginning);
        near.close();

        expect(far, beginning);
        assertThat(far.getInputStream().read()).isEqualTo(-1);
        assertThat(link.summary()).contains("0 passed, 0 lost", LinkTestBase.MORE_MAY_BE_LOST);
    }

    /** An empty command, a name beyond its command, a value of negative length, and reserved flags. */
    @ParameterizedTest
    @ValueSource(strings = {"0400", "0401ff", "040c0552454144590178ffffffff", "f00161"})
    void brokenFrameIsLeftToTheReceiver(String broken) throws IOException {
        shakeHands("PUSH", "PULL");
        link.faults().message().topic("b").duplicate();

        write(near, broken + frame(0, "b"));

        expect(far, broken + frame(0, "b").repeat(2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"02ffffffffffffffff", "027fffffffffffffff", "060000000004000001"})
    void impossibleSizeIsLeftToTheReceiver(String header) throws IOException {
        shakeHands("PUSH", "PULL");

        passes(near, far, header + "61");

        assertThat(link.summary()).contains(LinkTestBase.TOO_LARGE);
    }

    /** HTTP, ZMTP 1.0 with a long identity, and ZMTP 2.0. */
    @ParameterizedTest
    @ValueSource(strings = {"474554202f", "ff000000000000010000", SIGNATURE + "0108"})
    void otherProtocolPassesAndRefusesFaultsWhileItLasts(String beginning) throws IOException {
        passes(near, far, beginning);
        passes(far, near, "0001");
        assertThatThrownBy(link.faults().message()::drop)
                .isInstanceOf(UnsupportedOperationException.class)
                .hasMessageContaining("because it does not speak ZMTP 3");

        near.close();

        assertThat(far.getInputStream().read()).isEqualTo(-1);
        assertThat(link.faults().message().drop().mayNotFire().isActive()).isTrue();
    }

    @Test
    void faultThatMetAnUnreadableConnectionFailsTheEndOfTheLink() throws IOException {
        link.faults().message().drop();

        passes(near, far, SIGNATURE + "0301" + hex("CURVE") + "00".repeat(47));

        assertThatThrownBy(link::close).hasMessageContaining("because it is encrypted with CURVE");
    }

    @Test
    void effectsOfAnUnreadableConnectionAreUnknown() throws IOException {
        try (World world = World.of(link)) {
            Effects<String> shipped = world.effects("shipped");

            passes(near, far, hex("coat"));

            assertThatThrownBy(() -> shipped.check().atLeastOnce("feed"))
                    .hasMessageContaining("feed cannot see the messages of a connection");
        }
    }
}
