package io.embeddedcluster.rabbitmq.internal.message;

import java.util.Locale;

/** Why a message has left a queue. */
public enum Removal {
    /** A consumer has acknowledged it. */
    ACKNOWLEDGED,
    /** The queue has sent it to a consumer that acknowledges nothing. */
    TAKEN,
    /** A client has purged or deleted the queue. */
    PURGED,
    /** A consumer has rejected it, and has not asked to requeue it. */
    REJECTED,
    /** Its time to live has ended. */
    EXPIRED,
    /** The queue was full. */
    MAXLEN,
    /** It has come back too often. */
    DELIVERY_LIMIT;

    /** {@return the reason in the header {@code x-death}} */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** {@return whether such a message goes to the dead-letter exchange} */
    public boolean isDeath() {
        return this != ACKNOWLEDGED && this != TAKEN && this != PURGED;
    }
}
