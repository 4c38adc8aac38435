package io.embeddedcluster.rabbitmq.internal.link;

import io.embeddedcluster.rabbitmq.internal.message.Delivery;

/** A consumer, as its {@link QueueLink} sees it. */
public interface Recipient {

    /** The queue has a message for this consumer. */
    void deliver(Delivery delivery);

    /** The queue asks for room under the global prefetch count, or gives the room back. */
    void knock(boolean isWithdrawn);

    /** The queue is deleted, or the node of a classic queue is down. */
    void lost();
}
