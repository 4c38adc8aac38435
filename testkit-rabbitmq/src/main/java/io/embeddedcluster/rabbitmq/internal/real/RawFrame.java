package io.embeddedcluster.rabbitmq.internal.real;

import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;
import io.embeddedcluster.rabbitmq.internal.wire.Frame;
import io.embeddedcluster.rabbitmq.internal.wire.MalformedFieldException;
import io.embeddedcluster.rabbitmq.internal.wire.MethodReader;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One frame as it goes over the wire, even if it is malformed.
 *
 * @param head the type, the channel and the size
 * @param rest the payload and the end marker
 */
record RawFrame(ByteBuffer head, ByteBuffer rest) {

    /** {@return bytes that are no frame, which pass as they are} */
    static RawFrame unreadable(ByteBuffer bytes) {
        return new RawFrame(ByteBuffer.allocate(0), bytes);
    }

    /** {@return the frame of a method} */
    static RawFrame of(int channel, Consumer<FieldWriter> method) {
        ByteBuffer all = FieldWriter.bytesOf(
                out -> out.octet(Frame.METHOD).int16(channel).sized(method).octet(0xCE));
        return new RawFrame(
                all.slice(0, Frame.HEAD_BYTES), all.slice(Frame.HEAD_BYTES, all.limit() - Frame.HEAD_BYTES));
    }

    /** {@return 0 for bytes that are no frame} */
    int type() {
        return head.hasRemaining() ? head.get(0) : 0;
    }

    int channel() {
        return head.hasRemaining() ? Short.toUnsignedInt(head.getShort(1)) : 0;
    }

    boolean isContent() {
        return type() == Frame.HEADER || type() == Frame.BODY;
    }

    ByteBuffer payload() {
        return rest.slice(0, rest.limit() - 1);
    }

    /** {@return the method of a client; empty if the frame has none, or if the real node must find an error in it} */
    Optional<ClientMethod> clientMethod() {
        try {
            return type() == Frame.METHOD ? MethodReader.read(payload()) : Optional.empty();
        } catch (MalformedFieldException malformed) {
            return Optional.empty();
        }
    }

    void sendTo(Stream stream) {
        stream.send(head.duplicate(), rest.duplicate());
    }
}
