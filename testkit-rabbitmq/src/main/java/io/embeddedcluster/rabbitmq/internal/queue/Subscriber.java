package io.embeddedcluster.rabbitmq.internal.queue;

import io.embeddedcluster.rabbitmq.internal.message.Envelope;
import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;

/** A consumer as its queue sees it, with the reasons why the consumer can or cannot take a message. */
public final class Subscriber {

    /** A consumer gets no more messages while this many units are on their way to its socket. */
    private static final int WINDOW_UNITS = 1_000;

    /** A channel reports its written units after this many of them. */
    public static final int REPORTED_UNITS = WINDOW_UNITS / 4;

    private static final int BYTES_OF_A_UNIT = 16_384;

    /** How a channel with a global prefetch count lets messages through, one at a time. */
    enum Gate {
        /** The channel has no global prefetch count. */
        NONE,
        /** The queue must ask before the next message. */
        CLOSED,
        /** The queue has asked. */
        ASKED,
        /** The channel has room for one message. */
        OPEN
    }

    final Subscription subscription;
    final int node;

    int heldCount;
    int unwrittenUnits;
    Gate gate = Gate.NONE;

    /** Whether a classic queue has passed this consumer over because of its prefetch count. */
    boolean hasLostItsPlace;

    Subscriber(Subscription subscription, int node) {
        this.subscription = subscription;
        this.node = node;
    }

    /** {@return how much of the window of its consumer a message needs} */
    public static int units(Envelope message) {
        return 1 + message.bodyBytes() / BYTES_OF_A_UNIT;
    }

    /** {@return whether the socket takes the next message} */
    boolean hasRoom() {
        return unwrittenUnits < WINDOW_UNITS;
    }

    /** Only quorum queues have snapshots, and their consumers have no gates. */
    void write(FieldWriter out) {
        subscription.write(out);
        out.octet(node).int32(heldCount).int32(unwrittenUnits);
    }

    static Subscriber read(FieldReader in) {
        Subscriber subscriber = new Subscriber(Subscription.read(in), in.octet());
        subscriber.heldCount = in.int32();
        subscriber.unwrittenUnits = in.int32();
        return subscriber;
    }
}
