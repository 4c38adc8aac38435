package io.embeddedcluster.rabbitmq.internal.connection;

import io.embeddedcluster.rabbitmq.internal.channel.Request;
import io.embeddedcluster.rabbitmq.internal.cluster.RabbitConfig;
import io.embeddedcluster.rabbitmq.internal.wire.AmqpException;
import io.embeddedcluster.rabbitmq.internal.wire.ByteQueue;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import io.embeddedcluster.rabbitmq.internal.wire.Content;
import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.Frame;
import io.embeddedcluster.rabbitmq.internal.wire.MethodId;
import io.embeddedcluster.rabbitmq.internal.wire.ReplyCode;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Joins the frames of one channel to requests: a method, and for a message its header and the parts of its body. */
final class Assembler {

    private final int maxBodyBytes;
    private @Nullable ClientMethod publish;
    private @Nullable ByteBuffer properties;
    private final ByteQueue body = new ByteQueue();
    private long bodyBytes;

    Assembler(int maxBodyBytes) {
        this.maxBodyBytes = maxBodyBytes;
    }

    /** {@return the ids of the method whose message is incomplete, or 0} */
    int openCode() {
        return publish == null ? 0 : publish.code();
    }

    /** {@return the request of a method; null if a message must follow} */
    @Nullable
    Request method(ClientMethod method) {
        if (publish != null) {
            throw unexpected(properties == null);
        }
        if (method.id() == MethodId.PUBLISH) {
            publish = method;
            return null;
        }
        return new Request(method);
    }

    /** {@return the request of a message; null if more frames must follow} */
    @Nullable
    Request content(Frame frame) {
        ClientMethod method = publish;
        if (method == null) {
            throw ReplyCode.UNEXPECTED_FRAME.because("expected method frame, got non method frame instead");
        }
        if ((frame.type() == Frame.HEADER) != (properties == null)) {
            throw unexpected(properties == null);
        }
        ByteBuffer known = properties == null ? header(frame) : properties;
        properties = known;
        // A body that is longer than its header says never ends, so the next method fails.
        if (frame.type() == Frame.BODY && body.sizeBytes() <= bodyBytes) {
            body.add(frame.payload());
        }

        if (body.sizeBytes() != bodyBytes) {
            return null;
        }
        publish = null;
        properties = null;
        return new Request(method, new Content(known, body.take((int) bodyBytes)));
    }

    private ByteBuffer header(Frame frame) {

        FieldReader in = new FieldReader(frame.payload());
        int classId = in.int16();
        int weight = in.int16();
        if (weight != 0) {
            throw unexpected(true);
        }
        if (classId != Frame.BASIC_CLASS) {
            throw ReplyCode.UNEXPECTED_FRAME.because("expected content header for class " + Frame.BASIC_CLASS
                    + ", got one for class " + classId + " instead");
        }
        bodyBytes = in.int64();
        if (Long.compareUnsigned(bodyBytes, maxBodyBytes) > 0) {
            throw ReplyCode.PRECONDITION_FAILED.because("message size " + Long.toUnsignedString(bodyBytes)
                    + " is larger than configured max size " + maxBodyBytes
                    + (maxBodyBytes == RabbitConfig.BODY_BYTES_IN_HEAP
                            ? ", which is a twelfth of the heap of the test (expected: a larger -Xmx)"
                            : ""));
        }
        return in.rest();
    }

    private static AmqpException unexpected(boolean needsHeader) {
        return ReplyCode.UNEXPECTED_FRAME.because(
                needsHeader
                        ? "expected content header for class " + Frame.BASIC_CLASS
                                + ", got non content header frame instead"
                        : "expected content body, got non content body frame instead");
    }
}
