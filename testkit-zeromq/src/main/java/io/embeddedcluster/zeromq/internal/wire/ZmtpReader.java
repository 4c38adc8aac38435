package io.embeddedcluster.zeromq.internal.wire;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.HeapShare;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Splits one direction of a connection into its greeting, its commands and its messages. All bytes leave unchanged, also bytes that make no sense.
 *
 * @spec https://rfc.zeromq.org/spec/23/ ZMTP 3.0
 * @spec https://rfc.zeromq.org/spec/37/ ZMTP 3.1
 */
final class ZmtpReader {

    /**
     * The size of one message that the testkit's proxy can decode. Each frame counts as its data plus 64 bytes. The
     * limit is 1/32 of the heap if that is less. After a larger message, the proxy only forwards the bytes of this
     * connection, so it can no longer count or disturb individual messages.
     */
    @Limit("ZeroMQ")
    private static final int MOST_MESSAGE_BYTES = 64 << 20;

    /** The history copies a message several times, and needs two digits for a binary byte. */
    static final int MOST_HELD_BYTES = HeapShare.limit(MOST_MESSAGE_BYTES, 32);

    /** A frame needs about this much heap beside its bytes. */
    private static final int FRAME_OVERHEAD_BYTES = 64;

    private static final int GREETING_BYTES = 64;
    private static final int SIGNATURE_END = 9;
    private static final int MAJOR_VERSION = 10;
    private static final int MECHANISM = 12;
    private static final int MECHANISM_BYTES = 20;
    private static final int MORE = 1;
    private static final int LONG = 2;
    private static final int COMMAND = 4;

    /** Gets the parts in their order. A command between the frames of a message comes before this message. */
    interface Parts {
        /** Gets a piece of the greeting, or bytes that are not read. */
        void onUnread(ByteBuffer bytes);

        void onCommand(ByteBuffer bytes, ByteBuffer body);

        void onMessage(List<ByteBuffer> bytes, List<ByteBuffer> bodies);

        /** The reader has given up. The reason is the end of a sentence. */
        void onUnreadable(String reason);
    }

    private final Parts parts;
    private final ByteBuffer greeting = ByteBuffer.allocate(GREETING_BYTES);
    private final ByteBuffer header = ByteBuffer.allocate(1 + Long.BYTES);
    private final List<ByteBuffer> frames = new ArrayList<>();

    /** The present frame with its header; null until the header is complete. */
    private @Nullable ByteBuffer frame;

    private long heldBytes;
    private boolean hasGivenUp;

    ZmtpReader(Parts parts) {
        this.parts = parts;
    }

    void add(ByteBuffer arrived) {
        ByteBuffer bytes = arrived.slice();
        while (bytes.hasRemaining()) {
            if (hasGivenUp) {
                parts.onUnread(take(bytes, bytes.remaining()));
            } else if (greeting.hasRemaining()) {
                readGreeting(take(bytes, greeting.remaining()));
            } else {
                readFrame(bytes);
            }
        }
    }

    private static ByteBuffer take(ByteBuffer bytes, int mostBytes) {
        ByteBuffer piece = bytes.slice(bytes.position(), Math.min(mostBytes, bytes.remaining()));
        bytes.position(bytes.position() + piece.remaining());
        return piece;
    }

    /** Each side sends a part of its greeting and waits for the other side, so no piece may wait here. */
    private void readGreeting(ByteBuffer piece) {
        int count = greeting.put(piece.duplicate()).position();
        String mechanism = new String(greeting.array(), MECHANISM, MECHANISM_BYTES, StandardCharsets.ISO_8859_1).trim();
        if (greeting.get(0) != (byte) 0xff
                || (count > SIGNATURE_END && (greeting.get(SIGNATURE_END) & 1) == 0)
                || (count > MAJOR_VERSION && greeting.get(MAJOR_VERSION) < 3)) {
            giveUp("it does not speak ZMTP 3");
        } else if (count >= MECHANISM + MECHANISM_BYTES
                && !Set.of("NULL", "PLAIN").contains(mechanism)) {
            giveUp(
                    Set.of("CURVE", "GSSAPI").contains(mechanism)
                            ? "it is encrypted with " + mechanism
                            : "its mechanism is unknown");
        }
        parts.onUnread(piece);
    }

    private void readFrame(ByteBuffer bytes) {
        if (frame == null) {
            readHeader(bytes.get());
        }
        ByteBuffer present = frame;
        if (present != null && !present.put(take(bytes, present.remaining())).hasRemaining()) {
            frame = null;
            endFrame(present.flip());
        }
    }

    /** Sockets ignore the reserved flags, so the link ignores them too. */
    private void readHeader(byte next) {
        if (header.put(next).position() == headerBytes(header)) {
            long size = (header.get(0) & LONG) == 0 ? header.get(1) & 0xff : header.getLong(1);
            if (size < 0 || size > MOST_HELD_BYTES - heldBytes) {
                giveUp("it has a message of more than " + (MOST_HELD_BYTES >> 20) + " MiB"
                        + (MOST_HELD_BYTES < MOST_MESSAGE_BYTES ? " (expected: a larger -Xmx)" : ""));
            } else {
                frame = ByteBuffer.allocate(header.position() + (int) size).put(header.flip());
                header.clear();
            }
        }
    }

    private static int headerBytes(ByteBuffer frame) {
        return (frame.get(0) & LONG) == 0 ? 2 : 1 + Long.BYTES;
    }

    private static ByteBuffer body(ByteBuffer frame) {
        return frame.slice(headerBytes(frame), frame.limit() - headerBytes(frame));
    }

    // Reference zeromq#differences-from-a-direct-connection: The testkit's proxy passes a message on only when the last
    // frame has arrived. It passes malformed frames on unchanged.
    private void endFrame(ByteBuffer whole) {
        if ((whole.get(0) & COMMAND) != 0) {
            parts.onCommand(whole, body(whole));
            return;
        }
        frames.add(whole);
        heldBytes += whole.limit() + FRAME_OVERHEAD_BYTES;
        if ((whole.get(0) & MORE) == 0) {
            List<ByteBuffer> message = List.copyOf(frames);
            frames.clear();
            heldBytes = 0;
            parts.onMessage(message, message.stream().map(ZmtpReader::body).toList());
        }
    }

    private void giveUp(String reason) {
        stop();
        parts.onUnreadable(reason);
    }

    /** Hands over the beginning of a message. All later bytes are not read. */
    void stop() {
        if (hasGivenUp) {
            return;
        }
        hasGivenUp = true;
        frames.add((frame == null ? header : frame).flip());
        frames.stream().filter(ByteBuffer::hasRemaining).forEach(parts::onUnread);
        frames.clear();
        frame = null;
    }
}
