package io.embeddedcluster.rocketmq.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.FrameReader;
import io.embeddedcluster.rocketmq.internal.wire.MalformedFrameException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.SerializeType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class FrameCodecTest {

    private static final String TEXT = "größe \"大\" \\ \1\2\n";

    @ParameterizedTest
    @EnumSource
    void frameOfTheClientIsCompleteWithItsLastByte(SerializeType form) {
        ByteBuffer bytes = request(form);
        FrameReader reader = new FrameReader();
        for (int index = 0; index < bytes.limit() - 1; index++) {
            assertThat(reader.next(bytes.slice(index, 1))).isNull();
        }

        assertThat(reader.next(bytes.slice(bytes.limit() - 1, 1)))
                .extracting(Frame::code, Frame::opaque, Frame::flags, Frame::remark, Frame::fields, Frame::body)
                .containsExactly(310, 7, 0, TEXT, Map.of("i", TEXT), StandardCharsets.UTF_8.encode(TEXT));
    }

    @Test
    void oneArrivalCanHaveSeveralFrames() {
        ByteBuffer bytes = joined(request(SerializeType.JSON), request(SerializeType.ROCKETMQ));
        FrameReader reader = new FrameReader();

        assertThat(reader.next(bytes).remark()).isEqualTo(TEXT);
        assertThat(reader.next(bytes).remark()).isEqualTo(TEXT);
        assertThat(reader.next(bytes)).isNull();
    }

    @ParameterizedTest
    @EnumSource
    void clientReadsTheAnswerToARequestOfEachForm(SerializeType form) throws Exception {
        Frame request = new FrameReader().next(request(form));
        Frame answer = Frame.success()
                .with("a", TEXT)
                .withRemark(TEXT)
                .withBody(request.body())
                .answering(request);

        RemotingCommand read = RemotingCommand.decode(
                joined(answer.encode()).position(Integer.BYTES).slice());

        assertThat(read.isResponseType()).isTrue();
        assertThat(read.getOpaque()).isEqualTo(7);
        assertThat(read.getSerializeTypeCurrentRPC()).isEqualTo(SerializeType.JSON);
        assertThat(read.getRemark()).isEqualTo(TEXT);
        assertThat(read.getExtFields()).isEqualTo(Map.of("a", TEXT));
        assertThat(read.getBody()).asString(StandardCharsets.UTF_8).isEqualTo(TEXT);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 3, (16 << 20) - 3})
    void impossibleLengthIsRefusedAtOnce(int lengthBytes) {
        assertThatThrownBy(() -> new FrameReader()
                        .next(ByteBuffer.allocate(Integer.BYTES).putInt(0, lengthBytes)))
                .isInstanceOf(MalformedFrameException.class)
                .hasMessageContaining("is " + lengthBytes);
    }

    @ParameterizedTest
    @EnumSource
    void flippedBitThrowsNothingButMalformedFrameException(SerializeType form) {
        ByteBuffer intact = request(form);
        int refusedCount = 0;
        for (int bit = 0; bit < intact.limit() * Byte.SIZE; bit++) {
            ByteBuffer bytes = joined(intact.duplicate());
            bytes.put(bit / Byte.SIZE, (byte) (bytes.get(bit / Byte.SIZE) ^ (1 << (bit % Byte.SIZE))));
            try {
                new FrameReader().next(bytes);
            } catch (MalformedFrameException refused) {
                refusedCount++;
            }
        }
        assertThat(refusedCount).isPositive();
    }

    private static ByteBuffer request(SerializeType form) {
        RemotingCommand request = RemotingCommand.createRequestCommand(310, null);
        request.setSerializeTypeCurrentRPC(form);
        request.setOpaque(7);
        request.setRemark(TEXT);
        request.addExtField("i", TEXT);
        request.setBody(TEXT.getBytes(StandardCharsets.UTF_8));
        return request.encode();
    }

    private static ByteBuffer joined(ByteBuffer... pieces) {
        ByteBuffer all = ByteBuffer.allocate(1024);
        Arrays.stream(pieces).forEach(all::put);
        return all.flip();
    }
}
