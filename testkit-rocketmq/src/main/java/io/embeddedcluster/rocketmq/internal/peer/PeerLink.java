package io.embeddedcluster.rocketmq.internal.peer;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * One end of a stream of frames between two nodes. A damaged frame ends the link.
 *
 * <p>A frame is: {@link #FIRST_BYTE}, the size of the body (4 bytes), the checksum of the rest (4), the kind (1), the number (8), the body.
 */
public final class PeerLink implements StreamHandler {

    /** The first byte of each frame, and so of each stream. */
    public static final byte FIRST_BYTE = 'F';

    private static final int CHECKSUM_INDEX = 5;
    private static final int KIND_INDEX = 9;
    private static final int HEAD_BYTES = 18;
    private static final int MOST_BODY_BYTES = 64 << 20;
    private static final List<Frame.Kind> KINDS = List.of(Frame.Kind.values());

    private final Host host;
    private final Listener listener;
    private final Stream stream;
    private final ByteBuffer head = ByteBuffer.allocate(HEAD_BYTES);
    private @Nullable ByteBuffer body;
    private long heardNanos;
    private boolean isOpen = true;

    /** Opens a link to another node. Send the first frame when the listener learns that the link is open. */
    public PeerLink(Host host, NodeName target, Listener listener) {
        this(host, self -> host.network().connect(target, self), listener);
    }

    /** Makes the handler of a stream that another node has opened. */
    public PeerLink(Host host, Stream accepted, Listener listener) {
        this(host, self -> accepted, listener);
    }

    private PeerLink(Host host, Function<StreamHandler, Stream> opener, Listener listener) {
        this.host = host;
        this.listener = listener;
        this.heardNanos = host.clock().nanos();
        this.stream = opener.apply(this);
    }

    /** Sends a frame, unless the link has ended. */
    public void send(Frame frame) {
        ByteBuffer start = ByteBuffer.allocate(HEAD_BYTES)
                .put(FIRST_BYTE)
                .putInt(frame.body().remaining())
                .putInt(0)
                .put((byte) KINDS.indexOf(frame.kind()))
                .putLong(frame.number())
                .flip();
        stream.send(
                start.putInt(CHECKSUM_INDEX, checksum(start, frame.body())),
                frame.body().duplicate());
    }

    private static int checksum(ByteBuffer head, ByteBuffer body) {
        CRC32C checksum = new CRC32C();
        checksum.update(head.slice(KIND_INDEX, HEAD_BYTES - KIND_INDEX));
        checksum.update(body.duplicate());
        return (int) checksum.getValue();
    }

    /** {@return whether neither side has ended the link} */
    public boolean isOpen() {
        return isOpen;
    }

    /** {@return whether the other node has accepted the link, and the link has not ended} */
    public boolean isConnected() {
        return isOpen && stream.isOpen();
    }

    /** Ends the link if no frame has arrived for this time. */
    public void endIfSilentFor(Duration limit) {
        if (host.clock().nanos() - heardNanos > limit.toNanos()) {
            end("silent");
        }
    }

    /** Ends the link, and tells the listener, unless the link has ended before. */
    public void end(String reason) {
        if (isOpen) {
            stream.reset();
            onClosed(reason);
        }
    }

    @Override
    public void onOpen() {
        listener.onOpen();
    }

    @Override
    public void onBytes(ByteBuffer bytes) {
        ByteBuffer rest = bytes.slice();
        while (isOpen && fill(head, rest)) {
            int sizeBytes = head.getInt(1);
            if (head.get(0) != FIRST_BYTE || sizeBytes < 0 || sizeBytes > MOST_BODY_BYTES) {
                end("damaged");
                return;
            }
            ByteBuffer filling = body == null ? ByteBuffer.allocate(sizeBytes) : body;
            body = filling;
            if (!fill(filling, rest)) {
                return;
            }
            body = null;
            deliver(head.clear(), filling.flip());
        }
    }

    private static boolean fill(ByteBuffer target, ByteBuffer source) {
        int countBytes = Math.min(target.remaining(), source.remaining());
        target.put(source.slice(source.position(), countBytes));
        source.position(source.position() + countBytes);
        return !target.hasRemaining();
    }

    private void deliver(ByteBuffer start, ByteBuffer rest) {
        if (start.getInt(CHECKSUM_INDEX) == checksum(start, rest)) {
            heardNanos = host.clock().nanos();
            listener.onFrame(new Frame(KINDS.get(start.get(KIND_INDEX)), start.getLong(KIND_INDEX + 1), rest));
        } else {
            end("damaged");
        }
    }

    @Override
    public void onClosed(String reason) {
        isOpen = false;
        listener.onEnded(reason);
    }

    /** Receives the events of a link. */
    @FunctionalInterface
    public interface Listener {

        /** A frame has arrived. The listener may keep its body. */
        void onFrame(Frame frame);

        /** A link that this node has opened is connected. */
        default void onOpen() {}

        /** The link has ended. This is the last event. */
        default void onEnded(String reason) {}
    }
}
