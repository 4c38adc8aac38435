package io.embeddedcluster.rabbitmq.internal.real;

import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.Frame;
import io.embeddedcluster.rabbitmq.internal.wire.MalformedFieldException;
import io.embeddedcluster.rabbitmq.internal.wire.MessageProperties;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects the frames of one message: its method, its header, and the parts of its body. */
final class MessageFrames {

    /** A header has the size of the body behind its class and its weight. */
    private static final int SIZE_AT = 4;

    private final List<RawFrame> frames = new ArrayList<>();
    private long missingBytes;

    MessageFrames(RawFrame method) {
        frames.add(method);
    }

    /** {@return whether the message is complete with this frame; a malformed message ends at once} */
    boolean add(RawFrame content) {
        frames.add(content);
        ByteBuffer payload = content.payload();
        if (content.type() == Frame.BODY) {
            missingBytes -= payload.remaining();
        } else {
            missingBytes = payload.remaining() < SIZE_AT + Long.BYTES ? 0 : payload.getLong(SIZE_AT);
        }
        return missingBytes <= 0;
    }

    /** {@return the properties of a complete message; empty if they are malformed} */
    Optional<MessageProperties> properties() {
        try {
            FieldReader header = new FieldReader(frames.get(1).payload());
            header.int32();
            header.int64();
            return Optional.of(MessageProperties.read(header.rest()));
        } catch (MalformedFieldException malformed) {
            return Optional.empty();
        }
    }

    List<RawFrame> frames() {
        return frames;
    }
}
