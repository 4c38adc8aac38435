package io.embeddedcluster.rocketmq.internal.connection;

import io.embeddedcluster.internal.observer.ClusterEvent;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import org.jspecify.annotations.Nullable;

/** What a node has heard from a client, and what it has told the client. */
public sealed interface ExchangeEvent extends ClusterEvent {

    /** A request has arrived. No fault has acted on it yet. */
    record Arrived(Exchange exchange) implements ExchangeEvent {}

    /**
     * The node is done with a request. An exchange has no such event if its node ends first, or if a handler forgets a closed connection.
     *
     * @param response null if a fault has taken the request away; a one-way request has the response that its client never gets
     * @param isSent whether the response has left on an open connection
     */
    record Ended(Exchange exchange, @Nullable Frame response, boolean isSent) implements ExchangeEvent {}
}
