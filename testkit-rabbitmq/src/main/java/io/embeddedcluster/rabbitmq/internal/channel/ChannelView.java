package io.embeddedcluster.rabbitmq.internal.channel;

import io.embeddedcluster.rabbitmq.internal.queue.Subscription;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import java.util.List;

/**
 * An open channel as the management API shows it.
 *
 * @param prefetchCount for each later consumer; 0 for no limit
 */
public record ChannelView(
        int number,
        boolean hasConfirms,
        boolean isTransactional,
        int unacknowledgedCount,
        int prefetchCount,
        List<ConsumerView> consumers) {

    /** A consumer of a queue. */
    public record ConsumerView(String tag, QueueDefinition queue, Subscription subscription, Table arguments) {}
}
