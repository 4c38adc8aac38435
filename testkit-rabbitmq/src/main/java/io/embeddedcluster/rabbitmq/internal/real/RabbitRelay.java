package io.embeddedcluster.rabbitmq.internal.real;

import io.embeddedcluster.internal.engine.process.ClientRelay;
import io.embeddedcluster.internal.host.Host;

/** Reads the clients of a real node that the testkit has not started. */
public final class RabbitRelay {
    private RabbitRelay() {}

    /** {@return the relay of one node} */
    public static ClientRelay on(Host host) {
        return (client, connect) -> new RelayedConnection(host, client, connect, new QueueAccounts());
    }
}
