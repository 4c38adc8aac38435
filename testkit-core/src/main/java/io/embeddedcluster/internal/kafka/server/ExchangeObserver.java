package io.embeddedcluster.internal.kafka.server;

import io.embeddedcluster.internal.kafka.wire.WireMessage;

/** Sees each request of a client before the rules of the edge do. Threading: the broker's event loop. */
@FunctionalInterface
public interface ExchangeObserver {

    /** {@return the receiver of what becomes of the request; {@link Exchange#NONE} if the request is of no interest} */
    Exchange begin(RequestContext sender, WireMessage request);
}
