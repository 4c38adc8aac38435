package io.embeddedcluster.internal.kafka.server;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The response that a connection owes its client. Exactly one of {@link #send}, {@link #sendNothing}, {@link #close} and {@link #reset} is
 * called, once, now or later. If the connection has ended meanwhile, these methods do nothing.
 */
final class PendingResponse implements ConnectionState {

    private final KafkaConnection connection;
    private @Nullable Runnable replacement;
    private @Nullable Runnable whenAbandoned;
    private @Nullable Runnable whenAbandonedAtEdge;
    private @Nullable Runnable nextRequestTask;
    private @Nullable Runnable whenSent;
    private @Nullable String endReason;

    PendingResponse(KafkaConnection connection) {
        this.connection = connection;
    }

    KafkaConnection connection() {
        return connection;
    }

    /** Sends the response, which begins with its length. */
    void send(ByteBuffer... frame) {
        if (isReplaced() || !connection.endExchange(this)) {
            return;
        }
        if (whenSent != null) {
            whenSent.run();
        }
        if (endReason == null) {
            connection.send(frame);
        } else {
            connection.sendLast(endReason, frame);
        }
    }

    /** Runs the task when the response leaves, instead of an earlier task. */
    void onSent(Runnable task) {
        whenSent = task;
    }

    /** Ends the request without a response, as Produce with acks=0 needs it. */
    void sendNothing() {
        if (!isReplaced() && connection.endExchange(this)) {
            connection.serveNext();
        }
    }

    /** Closes the connection, as Kafka does for a request that it cannot answer. The reason goes into the journal. */
    void close(String reason) {
        if (connection.endExchange(this)) {
            connection.refuse(reason);
        }
    }

    /** Closes the connection after the response. The reason goes into the journal. */
    void beLast(String reason) {
        endReason = reason;
    }

    /** Resets the connection, as a failing network does. */
    void reset() {
        if (connection.endExchange(this)) {
            connection.reset();
        }
    }

    /** Runs the task instead of sending the next response. The client still waits for a response after that. */
    void replaceNext(Runnable task) {
        replacement = task;
    }

    private boolean isReplaced() {
        Runnable task = replacement;
        replacement = null;
        if (task != null) {
            task.run();
        }
        return task != null;
    }

    /** Runs the task if the connection ends before the response. So no handler continues to wait for a client that has left. */
    void onAbandoned(Runnable task) {
        whenAbandoned = task;
    }

    /** As {@link #onAbandoned}, for a fault that holds the response. It does not replace the task of the handler. */
    void onAbandonedAtEdge(Runnable task) {
        whenAbandonedAtEdge = task;
        if (connection.hasEnded()) {
            task.run();
        }
    }

    /**
     * Runs the task if the client sends its next request without waiting for this response. The client then wants the response now, with
     * the data that exists. On a real broker the next request waits, so a consumer that closes waits there until its fetch is over.
     */
    void onNextRequest(Runnable task) {
        nextRequestTask = task;
        if (connection.hasRequestBehind(this)) {
            task.run();
        }
    }

    @Override
    public void onBytes() {
        if (nextRequestTask != null) {
            nextRequestTask.run();
        }
    }

    @Override
    public void onClosed() {
        if (whenAbandoned != null) {
            whenAbandoned.run();
        }
        if (whenAbandonedAtEdge != null) {
            whenAbandonedAtEdge.run();
        }
    }
}
