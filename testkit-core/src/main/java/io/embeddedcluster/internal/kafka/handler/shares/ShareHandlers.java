package io.embeddedcluster.internal.kafka.handler.shares;

import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.ShareStateShard;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.StateCall;
import io.embeddedcluster.internal.kafka.server.HandlerGroup;
import io.embeddedcluster.internal.kafka.server.RequestDispatcher;

/**
 * The handlers of requests about the records of share groups, with the parts of the broker that they need.
 *
 * @param coordinator the share coordinator on this broker
 */
public record ShareHandlers(CoordinatorRuntime<ShareStateShard> coordinator) implements HandlerGroup {

    @Override
    public void registerOn(RequestDispatcher dispatcher) {
        StateCall.all().forEach(call -> dispatcher.register(new ShareStateHandler<>(call, coordinator)));
    }
}
