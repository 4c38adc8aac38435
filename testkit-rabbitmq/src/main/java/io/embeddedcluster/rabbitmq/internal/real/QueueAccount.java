package io.embeddedcluster.rabbitmq.internal.real;

import io.embeddedcluster.rabbitmq.internal.wire.MessageProperties;
import io.embeddedcluster.rabbitmq.internal.wire.Property;
import java.util.Optional;

/**
 * Counts the messages that one queue has confirmed, and the messages that may have left it. The frames cannot tell two equal messages apart, so
 * the account has only numbers. In doubt, a message counts as gone for a good reason.
 *
 * <p>Threading: any thread.
 */
final class QueueAccount {

    /** A quorum queue drops a message that has come back this often, even if no delivery has reached the relay. */
    private static final int DELIVERY_LIMIT = 20;

    private final boolean isQuorum;
    private long confirmedCount;
    private long deliveredCount;
    private long consumerCount;
    private Optional<String> doubt = Optional.empty();

    QueueAccount(boolean isQuorum) {
        this.isQuorum = isQuorum;
    }

    /** Counts a message with a confirm, if the queue must keep it. */
    synchronized void confirmed(MessageProperties properties) {
        boolean isPersistent = properties.octet(Property.DELIVERY_MODE, 1) == 2;
        if ((isQuorum || isPersistent) && properties.get(Property.EXPIRATION).isEmpty()) {
            confirmedCount++;
        }
    }

    /** @param count 1 for a delivery, and for a {@code basic.get} before its answer; -1 if this answer is empty */
    synchronized void delivered(int count) {
        deliveredCount += count;
    }

    synchronized void consumerStarts(boolean isNoAck) {
        if (isNoAck) {
            doubt("a consumer with automatic acknowledgement can lose messages");
        } else if (++consumerCount > DELIVERY_LIMIT && isQuorum) {
            doubt("its consumers may have reached the delivery limit");
        }
    }

    /** Ends the search for losses in this queue. */
    synchronized void doubt(String reason) {
        doubt = doubt.or(() -> Optional.of(reason));
    }

    synchronized Optional<String> doubt() {
        return doubt;
    }

    synchronized long confirmedCount() {
        return confirmedCount;
    }

    synchronized long deliveredCount() {
        return deliveredCount;
    }
}
