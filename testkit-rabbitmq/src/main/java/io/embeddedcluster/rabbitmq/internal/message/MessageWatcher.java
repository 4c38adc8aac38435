package io.embeddedcluster.rabbitmq.internal.message;

import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import java.util.List;
import java.util.Set;

/** Learns what happens to each message, for the checks. Threading: the event loops of all nodes, several at a time. */
public interface MessageWatcher {

    /** The answer that the publisher of a message gets. */
    enum Receipt {
        /** The confirm, or the answer to the commit, has left the node. */
        CONFIRMED,
        /** The node will send a nack, or fail the commit. */
        REFUSED,
        /** The queues have answered, but the publisher has not asked for a confirm. */
        UNASKED
    }

    /**
     * The sender of a message.
     *
     * @param id of the channel; 0 if a queue sends a dead letter
     * @param client the name in a history
     * @param asksForConfirm whether the channel has confirms or transactions
     */
    record Publisher(long id, String client, boolean asksForConfirm) {}

    /** A node is about to send a message to its queues. */
    void published(Envelope message, Publisher publisher, List<QueueDefinition> queues);

    /** A message has no queue, and its publisher does not get it back. */
    void unroutable(Envelope message, Publisher publisher);

    /** A queue has a message now. Each member of a quorum queue reports this, and again if it moves the bytes of the message. */
    void stored(QueueDefinition queue, Envelope message);

    /** A publisher knows all that it will learn about a message. */
    void answered(long messageId, List<QueueDefinition> queues, Receipt receipt);

    /** A channel is about to send a delivery. */
    void delivered(QueueDefinition queue, Delivery delivery);

    /** The delivery that {@link #delivered} has reported has left the node. */
    void left(QueueDefinition queue, Delivery delivery, String client, boolean needsAck);

    /** A client has acknowledged a message. */
    void acknowledged(QueueDefinition queue, Envelope message, String client);

    /** The time to live of a message in a queue has ended. Each member of a quorum queue reports this, before the message leaves. */
    void expired(QueueDefinition queue, Envelope message);

    /**
     * A message has left a queue. Each member of a quorum queue reports this.
     *
     * @param nextDeliveryId the id of the next delivery of this queue
     */
    void removed(QueueDefinition queue, Envelope message, Removal reason, long nextDeliveryId);

    /** A node has started again, so its queues that are not durable are gone. */
    void nodeStarted(int node);

    /** The node of a classic queue has started, and has found these messages on its disk. */
    void recovered(QueueDefinition queue, Set<Long> messageIds);

    /**
     * A mirror has taken a classic queue over, and has these messages.
     *
     * @param isSynchronised whether the mirror had got all messages that are older than the mirror
     */
    void moved(QueueDefinition queue, Set<Long> messageIds, boolean isSynchronised);

    /** The topology no longer has a queue. Each node reports this. */
    void deleted(long queueId);
}
