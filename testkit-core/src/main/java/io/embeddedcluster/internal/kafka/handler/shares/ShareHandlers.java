package io.embeddedcluster.internal.kafka.handler.shares;

import io.embeddedcluster.internal.kafka.coordinator.sharestate.StateCall;
import io.embeddedcluster.internal.kafka.server.HandlerGroup;
import io.embeddedcluster.internal.kafka.server.RequestDispatcher;
import io.embeddedcluster.internal.kafka.share.SharePartitions;

/**
 * The handlers of requests about the records of share groups, with the parts of the broker that they need.
 *
 * @param shares the share-partitions and the share coordinator on this broker
 */
public record ShareHandlers(SharePartitions shares) implements HandlerGroup {

    @Override
    public void registerOn(RequestDispatcher dispatcher) {
        StateCall.all().forEach(call -> dispatcher.register(new ShareStateHandler<>(call, shares.coordinator())));
        dispatcher.register(new ShareFetchHandler(shares));
        dispatcher.register(new ShareAcknowledgeHandler(shares));
    }
}
