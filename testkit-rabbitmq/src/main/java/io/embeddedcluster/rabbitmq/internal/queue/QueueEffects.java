package io.embeddedcluster.rabbitmq.internal.queue;

import io.embeddedcluster.rabbitmq.internal.message.Envelope;
import io.embeddedcluster.rabbitmq.internal.message.Promises;
import io.embeddedcluster.rabbitmq.internal.message.Removal;

/** The services that a {@link QueueState} needs from its node. */
public interface QueueEffects extends Promises {

    /** The queue has a new message. Returns this message, whose bytes may have moved to the place where the disk has them. */
    Stored stored(Stored stored);

    /** The time to live of a message has ended. The queue can keep it until other queues have it. */
    void expired(Envelope message);

    /** A message has left the queue. */
    void removed(Stored stored, Removal reason, long nextDeliveryId);

    /** The queue has given a message up, and does not keep it until other queues have it. */
    void died(Envelope message, Removal reason);

    /** {@return whether even a transient message can survive a crash} */
    default boolean hasMirrors() {
        return false;
    }

    /** Runs a step when the persistent messages so far survive a crash, and all mirrors have all messages. */
    void whenSafe(Runnable step);
}
