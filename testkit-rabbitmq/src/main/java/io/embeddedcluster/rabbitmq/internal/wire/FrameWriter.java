package io.embeddedcluster.rabbitmq.internal.wire;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Collects frames, so that many of them leave in one piece. */
public final class FrameWriter {

    /** A longer part of a body is sent without a copy. */
    private static final int MOST_COPIED_BYTES = 8_192;

    private final List<ByteBuffer> pieces = new ArrayList<>();
    private FieldWriter out = new FieldWriter();

    /** Adds a method, and its message if it has one. */
    public void method(int channel, ServerMethod method, int frameMaxBytes) {
        out.octet(Frame.METHOD).int16(channel).sized(method::write).octet(Frame.END);
        if (method instanceof ServerMethod.WithContent carrier) {
            content(channel, carrier.content(), frameMaxBytes - Frame.OVERHEAD_BYTES);
        }
    }

    private void content(int channel, Content content, int mostPartBytes) {
        ByteBuffer body = content.body();
        out.octet(Frame.HEADER)
                .int16(channel)
                .sized(header -> header.int16(Frame.BASIC_CLASS)
                        .int16(0)
                        .int64(body.remaining())
                        .raw(content.properties()))
                .octet(Frame.END);
        for (int position = body.position(); position < body.limit(); position += mostPartBytes) {
            ByteBuffer part = body.slice(position, Math.min(mostPartBytes, body.limit() - position));
            out.octet(Frame.BODY).int16(channel).int32(part.remaining());
            if (part.remaining() > MOST_COPIED_BYTES) {
                endPiece();
                pieces.add(part);
            } else {
                out.raw(part);
            }
            out.octet(Frame.END);
        }
    }

    private void endPiece() {
        pieces.add(out.toBuffer());
        out = new FieldWriter();
    }

    /** Adds a heartbeat. */
    public void heartbeat() {
        out.octet(Frame.HEARTBEAT).int16(0).int32(0).octet(Frame.END);
    }

    /** {@return whether no frame waits} */
    public boolean isEmpty() {
        return out.sizeBytes() == 0;
    }

    /** {@return the bytes of all frames, which this writer forgets} */
    public ByteBuffer[] drain() {
        endPiece();
        ByteBuffer[] all = pieces.toArray(new ByteBuffer[0]);
        pieces.clear();
        return all;
    }
}
