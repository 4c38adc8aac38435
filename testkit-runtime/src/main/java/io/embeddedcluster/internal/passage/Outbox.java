package io.embeddedcluster.internal.passage;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.host.Host;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * All that a server sends on one connection, in its order. The rules of the edge decide about each message that the server starts. While they delay a
 * message, everything else waits behind it.
 *
 * <p>Threading: the event loop of the node.
 */
public final class Outbox {

    /** If more pieces wait behind a message, the connection is reset. */
    private static final int MOST_WAITING = 100_000;

    private final Host host;
    private final Consumer<ByteBuffer> wire;
    private final Runnable reset;
    private final Deque<Runnable> waiting = new ArrayDeque<>();

    private boolean isStopped;
    private boolean isEnding;

    /**
     * Makes an empty outbox.
     *
     * @param wire sends bytes to the client
     * @param reset resets the connection
     */
    public Outbox(Host host, Consumer<ByteBuffer> wire, Runnable reset) {
        this.host = host;
        this.wire = wire;
        this.reset = reset;
    }

    /** Sends bytes that no rule for messages can disturb, such as a response. */
    public void send(ByteBuffer bytes) {
        if (isStopped) {
            inOrder(() -> wire.accept(bytes));
        } else {
            wire.accept(bytes);
        }
    }

    /**
     * Sends a message that answers no request.
     *
     * @param atEdge describes the message as {@link EdgeRequest#MESSAGE}; called only if the edge has rules
     */
    public void sendMessage(ByteBuffer bytes, Supplier<EdgeRequest> atEdge) {
        sendMessage(() -> wire.accept(bytes), atEdge);
    }

    /** Sends a message with a step that writes it. */
    public void sendMessage(Runnable write, Supplier<EdgeRequest> atEdge) {
        if (host.edge().rules() == null) {
            inOrder(write);
        } else {
            EdgeRequest message = atEdge.get();
            inOrder(() -> new MessagePassage(write).admit(message));
        }
    }

    /**
     * Lets the rules decide about a response, for a server that has several requests of one connection at a time.
     *
     * @param close closes the connection after all earlier bytes
     */
    public void sendResponse(Runnable write, EdgeRequest request, Runnable close) {
        inOrder(() -> new ResponsePassage(write, close).release(request));
    }

    /** Runs a step, such as the end of the connection, when all earlier bytes have left. */
    public void inOrder(Runnable step) {
        if (!isStopped) {
            step.run();
        } else if (waiting.size() < MOST_WAITING) {
            waiting.add(step);
        } else {
            endSoon(reset);
        }
    }

    /** The server sends a message in the middle of the work for another client, so it must not lose this connection before this work is done. */
    private void endSoon(Runnable end) {
        isStopped = true;
        if (!isEnding) {
            isEnding = true;
            host.execute(end);
        }
    }

    private final class ResponsePassage extends MessagePassage {

        private final Runnable close;

        ResponsePassage(Runnable write, Runnable close) {
            super(write);
            this.close = close;
        }

        @Override
        protected void stop(boolean isForEver) {
            isStopped = true;
        }

        @Override
        protected void close(String reason) {
            endSoon(close);
        }
    }

    private class MessagePassage extends Passage {

        private final Runnable write;

        MessagePassage(Runnable write) {
            super(host);
            this.write = write;
        }

        @Override
        protected void pass() {
            write.run();
        }

        /** The client does not wait for a message, so the next one can follow a lost one. */
        @Override
        protected void stop(boolean isForEver) {
            isStopped = !isForEver;
        }

        @Override
        protected void goOn() {
            isStopped = false;
            pass();
            while (!isStopped && !waiting.isEmpty()) {
                waiting.removeFirst().run();
            }
        }

        @Override
        protected void refuse(String error) {
            throw new IllegalStateException("a message cannot be answered with " + error);
        }

        @Override
        protected void reset() {
            endSoon(reset);
        }

        @Override
        protected void close(String reason) {
            endSoon(reset);
        }
    }
}
