package io.embeddedcluster.rabbitmq.internal.queue;

import io.embeddedcluster.rabbitmq.internal.topology.QueueArguments;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import io.embeddedcluster.rabbitmq.internal.topology.RabbitRelease;
import io.embeddedcluster.rabbitmq.internal.wire.Table;

/**
 * The limits of a queue, from its arguments and its policy. A missing limit is {@link Long#MAX_VALUE}.
 *
 * @param arguments from which the other components follow
 * @param unusedMillis after this time without a consumer, a get or a declaration, the queue is deleted
 * @param deliveryLimit how often a message may come back
 * @param refusesWhenFull false if a full queue drops its oldest message
 * @param isAtLeastOnce whether the queue keeps a dead letter until other queues have stored it
 */
public record QueueSettings(
        Table arguments,
        long ttlMillis,
        long unusedMillis,
        long maxCount,
        long maxBytes,
        long deliveryLimit,
        boolean refusesWhenFull,
        boolean isAtLeastOnce) {

    private static final long DEFAULT_DELIVERY_LIMIT = 20;

    /** {@return the settings of a queue with these arguments} */
    public static QueueSettings of(QueueDefinition queue, Table arguments) {
        String overflow = arguments.text("x-overflow").orElse("");
        boolean isQuorum = queue.isQuorum();
        // A quorum queue takes reject-publish-dlx, and drops its oldest message nevertheless.
        boolean refuses = overflow.equals("reject-publish") || (!isQuorum && overflow.equals("reject-publish-dlx"));

        return new QueueSettings(
                arguments,
                limit(arguments, "x-message-ttl"),
                limit(arguments, "x-expires"),
                limit(arguments, "x-max-length"),
                limit(arguments, "x-max-length-bytes"),
                isQuorum ? deliveryLimit(queue.release(), arguments) : Long.MAX_VALUE,
                refuses,
                refuses
                        && arguments.text(QueueArguments.DEAD_LETTER_EXCHANGE).isPresent()
                        && arguments.text("x-dead-letter-strategy").orElse("").equals("at-least-once"));
    }

    // Reference rabbitmq#releases: default delivery limit of a quorum queue | no limit. A requeued message goes to the
    // tail | 20 | 20, but a requeue by `basic.nack` does not count
    /** RabbitMQ 3.13 has no default, and takes a negative number as a limit. */
    private static long deliveryLimit(RabbitRelease release, Table arguments) {
        if (release == RabbitRelease.V3_13) {
            return limit(arguments, "x-delivery-limit");
        }
        long limit = arguments.whole("x-delivery-limit").orElse(DEFAULT_DELIVERY_LIMIT);
        return limit < 0 ? Long.MAX_VALUE : limit;
    }

    private static long limit(Table arguments, String name) {
        return arguments.whole(name).orElse(Long.MAX_VALUE);
    }

    boolean isExceededBy(long count, long bytes) {
        return count > maxCount || bytes > maxBytes;
    }

    boolean deadLettersRefused() {
        return arguments.text("x-overflow").orElse("").equals("reject-publish-dlx");
    }

    static long after(long millis, long durationMillis) {
        return durationMillis > Long.MAX_VALUE - millis ? Long.MAX_VALUE : millis + durationMillis;
    }
}
