package io.embeddedcluster.internal.host;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One end of a stream between two nodes of this JVM. It uses no socket, but behaves like TCP and uses the same links.
 *
 * <pre>
 * connecting -- accepted --&gt; open -- closed or reset, from either side --&gt; closed
 *      |                                                                      ^
 *      +------------------ refused, or left before --------------------------+
 * </pre>
 *
 * <p>The connecting side may send data before the other side accepts. Subclasses for the live and the simulated host transmit packets and
 * run the code of the nodes.
 *
 * <p>Threading: each end belongs to the event loop of its node. A packet is delivered on the event loop of the receiver.
 *
 * @param <H> the run of a node
 */
public abstract class PairedStream<H> implements Stream {

    private enum State {
        CONNECTING,
        OPEN,
        CLOSED
    }

    private final String owner;
    private final String peer;
    private final AtomicLong backlogBytes = new AtomicLong();
    private final Deque<Runnable> unread = new ArrayDeque<>();
    private @Nullable PairedStream<H> otherEnd;
    private @Nullable H host;
    private @Nullable StreamHandler handler;
    private State state = State.CONNECTING;
    private boolean isReading = true;

    /**
     * Creates an end that is not connected yet.
     *
     * @param owner the node at this end
     * @param peer the name of the other end
     */
    protected PairedStream(String owner, String peer) {
        this.owner = owner;
        this.peer = peer;
    }

    // ---- implemented by the host

    /** Sends a packet over the link to the other end. */
    protected abstract void transmit(Packet packet);

    /** {@return the event loop of this end} */
    protected abstract Executor ownLoop();

    /** {@return the current run of this node, or null if it does not accept streams} */
    protected abstract @Nullable H accepting();

    /** Gives this stream to the node that accepts it. */
    protected abstract void accept(H run);

    /** Called when a run gets a stream. */
    protected abstract void opened(H run);

    /** Called when a run loses a stream. */
    protected abstract void closed(H run);

    /** Runs code of the node at once, or after the pause if the node is paused. */
    protected abstract void dispatch(H run, long content, Runnable task);

    /** As {@link #dispatch}, but never runs the task before this method returns. */
    protected abstract void dispatchLater(H run, Runnable task);

    /** {@return a hash of these bytes for a trace, 0 if there is no trace} */
    protected long contentOf(ByteBuffer[] pieces) {
        return 0;
    }

    // ---- connecting

    /** Connects the two ends. The run at this end asks for the connection. */
    protected final void connect(PairedStream<H> far, H run, StreamHandler connecting) {
        otherEnd = far;
        far.otherEnd = this;
        host = run;
        handler = connecting;
        opened(run);
        transmit(new Piece(far::connectionRequested));
    }

    /** Refuses a connection to a node that does not exist. */
    protected final void refuse(H run, StreamHandler connecting) {
        host = run;
        handler = connecting;
        ended("connection refused");
    }

    /** Runs at the accepting end. As with TCP, the connection is established even if the node is paused. */
    private void connectionRequested() {
        H run = accepting();
        if (run == null) {
            state = State.CLOSED;
            transmit(new Piece(() -> otherEnd().ended("connection refused by " + owner)));
            return;
        }
        host = run;
        state = State.OPEN;
        opened(run);
        transmit(new Piece(() -> otherEnd().connected()));
        dispatch(run, 0, () -> {
            if (state == State.OPEN) {
                accept(run);
            }
        });
    }

    private void connected() {
        if (state == State.CONNECTING) {
            state = State.OPEN;
            deliver(0, () -> handler().onOpen());
        }
    }

    /** Sets the handler of an accepted stream. Must be called before data is delivered. */
    public final void handleWith(StreamHandler accepted) {
        handler = accepted;
    }

    // ---- sending and reading

    @Override
    public final void send(ByteBuffer... buffers) {
        if (state == State.CLOSED) {
            return;
        }
        Bytes sent = new Bytes(buffers.clone());
        if (backlogBytes.addAndGet(sent.size) > MAX_BACKLOG_BYTES) {
            fail("more than " + MAX_BACKLOG_BYTES + " bytes wait for " + peer);
            return;
        }
        transmit(sent);
    }

    /** Always true, because nodes ask each other only for as much data as they can take. */
    @Override
    public final boolean isWritable() {
        return true;
    }

    private void arrived(ByteBuffer[] pieces, long size) {
        otherEnd().backlogBytes.addAndGet(-size);
        if (size > 0) {
            // The pieces become one buffer. Otherwise a receiver that keeps a part of the data would keep all pieces in
            // memory.
            handler().onBytes(Buffers.joined(pieces));
        }
    }

    private void deliver(long content, Runnable event) {
        H run = host;
        if (state == State.CLOSED || run == null) {
            return;
        }
        dispatch(run, content, () -> {
            if (isReading && unread.isEmpty()) {
                runIfOpen(event);
            } else {
                unread.addLast(event);
            }
        });
    }

    private void runIfOpen(Runnable event) {
        if (state != State.CLOSED) {
            event.run();
        }
    }

    @Override
    public final void reading(boolean enabled) {
        isReading = enabled;
        H run = host;
        if (enabled && run != null) {
            dispatchLater(run, this::deliverUnread);
        }
    }

    private void deliverUnread() {
        while (isReading && !unread.isEmpty()) {
            runIfOpen(unread.removeFirst());
        }
    }

    // ---- closing

    @Override
    public final void close() {
        if (leave()) {
            transmit(new Piece(() -> otherEnd().deliver(0, () -> otherEnd().endNow("connection closed by " + owner))) {
                @Override
                public boolean isEnd() {
                    return true;
                }
            });
        }
    }

    @Override
    public final void reset() {
        if (leave()) {
            transmit(new Piece(() -> otherEnd().ended(StreamHandler::onReset, "connection reset by " + owner)));
        }
    }

    /** Ends the stream together with the run of its node. A reset tells the other node that the process has died. */
    public final void end(NodeEnd how) {
        if (how == NodeEnd.SHUTDOWN) {
            close();
        } else {
            reset();
        }
    }

    /** Ends this stream, and drops data that the node has not read. */
    protected final void ended(String reason) {
        ended(StreamHandler::onClosed, reason);
    }

    private void ended(BiConsumer<StreamHandler, String> event, String reason) {
        H run = host;
        if (run != null) {
            dispatch(run, 0, () -> endNow(event, reason));
        }
    }

    /** Resets the connection because of an error. Notifies the peer, and later also this side's handler. */
    protected final void fail(String reason) {
        transmit(new Piece(() -> otherEnd().ended("connection reset by " + owner + ": " + reason)));
        H run = host;
        if (run != null) {
            dispatchLater(run, () -> endNow(reason));
        }
    }

    private void endNow(String reason) {
        endNow(StreamHandler::onClosed, reason);
    }

    private void endNow(BiConsumer<StreamHandler, String> event, String reason) {
        if (leave() && handler != null) {
            event.accept(handler, reason);
        }
    }

    private boolean leave() {
        if (state == State.CLOSED) {
            return false;
        }
        state = State.CLOSED;
        unread.clear();
        H run = host;
        if (run != null) {
            closed(run);
        }
        return true;
    }

    /** {@return the other end of a stream that was not refused} */
    protected final PairedStream<H> otherEnd() {
        if (otherEnd == null) {
            throw new IllegalStateException("the stream of " + owner + " to " + peer + " has no other end");
        }
        return otherEnd;
    }

    private StreamHandler handler() {
        if (handler == null) {
            throw new IllegalStateException("the stream of " + owner + " to " + peer + " has no handler");
        }
        return handler;
    }

    @Override
    public final String peer() {
        return peer;
    }

    @Override
    public final boolean isOpen() {
        return state != State.CLOSED;
    }

    /** {@return whether both ends have opened the connection} */
    public final boolean isEstablished() {
        return state == State.OPEN;
    }

    private Runnable arrivalOf(ByteBuffer[] pieces) {
        int size = Buffers.size(pieces);
        long content = contentOf(pieces);
        return () -> otherEnd().deliver(content, () -> otherEnd().arrived(pieces, size));
    }

    /** A packet of this stream. */
    private class Piece implements Packet {

        private final Runnable arrival;

        Piece(Runnable arrival) {
            this.arrival = arrival;
        }

        @Override
        public void deliver() {
            arrival.run();
        }

        @Override
        public Object connection() {
            return PairedStream.this;
        }

        @Override
        public void breakOff(boolean withReset, String reason) {
            String text = (withReset ? "connection reset: " : "connection closed: ") + reason;
            otherEnd().ended(text);
            ownLoop().execute(() -> ended(text));
        }
    }

    /** A packet with data. */
    private final class Bytes extends Piece {

        private final ByteBuffer[] pieces;
        private final int size;

        Bytes(ByteBuffer... pieces) {
            super(arrivalOf(pieces));
            this.pieces = pieces;
            this.size = Buffers.size(pieces);
        }

        @Override
        public ByteBuffer bytes() {
            return Buffers.joined(pieces).asReadOnlyBuffer();
        }

        @Override
        public Packet with(ByteBuffer bytes) {
            return new Bytes(bytes);
        }

        @Override
        public void discard() {
            backlogBytes.addAndGet(-size);
        }
    }
}
