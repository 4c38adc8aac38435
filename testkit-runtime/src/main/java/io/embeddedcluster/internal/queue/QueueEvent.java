package io.embeddedcluster.internal.queue;

import java.util.Map;

/**
 * One step of a message through a queue.
 *
 * @param id tells the message from the others in its queue; if the queue has no ids, the contents. Empty for an event of the whole queue
 * @param fields the contents of a message that is sent, or the {@link #REASON} of a removal; otherwise empty
 * @param group the consumers that share the messages; empty if the queue has only one group. For a send, empty, {@link #MOVED} or its
 *     {@linkplain QueueCheck.Queues#laneOf lane}
 * @param answer what has become of the server's answer to the client
 */
public record QueueEvent(
        Kind kind,
        String queue,
        String id,
        Map<String, String> fields,
        String group,
        String client,
        Answer answer,
        long micros) {

    /** The field that says why a queue has removed a message, as the end of a sentence. */
    public static final String REASON = "reason";

    /** The group of a send in which the server has moved a message from another queue. */
    public static final String MOVED = "moved";

    /** The kind of a step. */
    public enum Kind {
        /** The queue has stored a message. The answer is its confirmation. */
        SENT,
        /** A consumer gets a message that it must acknowledge. */
        DELIVERED,
        /** A consumer gets a message that needs no acknowledgement. The queue never delivers this copy again. */
        TAKEN,
        /** A consumer has finished a message. */
        ACKNOWLEDGED,
        /** The queue has given up a message that no consumer has finished. */
        REMOVED,
        /** The queue keeps a message, but one group does not finish it there. The {@link #REASON} is a whole clause. */
        SKIPPED,
        /** The queue may have dropped earlier messages as its users wanted, for example because of a length limit. */
        DISCARDED,
        /** The server has lost the whole queue, for a {@link #REASON}. */
        VANISHED,
        /** The queue may have messages that no event has sent. */
        UNSEEN
    }

    /** Whether the client can know of the event. */
    public enum Answer {
        /** The answer waits in the server. */
        WAITING,
        /** The answer has left the server. */
        SENT,
        /** The answer will never leave the server. */
        LOST,
        /** The client has asked for no answer. */
        UNASKED
    }

    /** {@return whether a client gets the message} */
    boolean isDelivery() {
        return kind == Kind.DELIVERED || kind == Kind.TAKEN;
    }

    /** {@return whether the sender of a stored message has no reason to send it again} */
    boolean isSettled() {
        return answer == Answer.SENT || answer == Answer.UNASKED;
    }

    /** {@return the same event of a client with another fate of its answer} */
    public QueueEvent with(String ofClient, Answer other) {
        return new QueueEvent(kind, queue, id, fields, group, ofClient, other, micros);
    }
}
