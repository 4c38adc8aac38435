package io.embeddedcluster.rabbitmq.internal.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class FrameCutterTest {

    private static final String HEARTBEAT = "08000000000000ce";

    private final FrameCutter cutter = new FrameCutter(2);

    /** {@return the pieces that pass while the bytes arrive one by one} */
    private List<String> pass(String hex) {
        List<String> pieces = new ArrayList<>();
        for (byte each : HexFormat.of().parseHex(hex)) {
            cutter.add(ByteBuffer.wrap(new byte[] {each}));
            for (RawFrame frame = cutter.next(); frame != null; frame = cutter.next()) {
                pieces.add(hex(frame.head()) + hex(frame.rest()));
            }
        }
        return pieces;
    }

    private static String hex(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    @Test
    void greetingPassesAtOnceAndAFrameAsAWholeEvenWithAWrongEnd() {
        assertThat(pass("414d" + "03000100000001ff00" + HEARTBEAT))
                .containsExactly("41", "4d", "03000100000001ff00", HEARTBEAT);
    }

    @Test
    void headOfATooLargeFramePassesWithoutItsPayload() {
        cutter.limitFrames(4);
        assertThat(pass("414d" + "03000100000005" + "aa")).endsWith("03000100000005", "aa");
    }

    @Test
    void allBytesBehindAnUnknownTypePassAsTheyCome() {
        assertThat(pass("414d" + "09000000000001" + "0800")).endsWith("09000000000001", "08", "00");
    }

    @Test
    void beginningOfAFramePassesAtTheEndOfTheConnection() {
        assertThat(pass("414d" + "03000100000005" + "aa")).hasSize(2);
        cutter.stopCutting();
        assertThat(pass("bb")).containsExactly("03000100000005", "aabb");
    }
}
