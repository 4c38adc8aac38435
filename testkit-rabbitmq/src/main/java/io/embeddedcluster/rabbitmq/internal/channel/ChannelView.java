package io.embeddedcluster.rabbitmq.internal.channel;

import io.embeddedcluster.rabbitmq.internal.queue.Subscription;
import io.embeddedcluster.rabbitmq.internal.topology.Resource;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import java.util.List;

/** A channel at one moment. Threading: immutable. */
public record ChannelView(
        int number,
        boolean hasConfirms,
        boolean isTransactional,
        int unconfirmedCount,
        int unacknowledgedCount,
        int prefetchCount,
        List<ConsumerView> consumers) {

    /** A consumer of a queue. */
    public record ConsumerView(String tag, Resource queue, Subscription subscription, Table arguments) {}
}
