package io.embeddedcluster.redis.internal.real;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.redis.internal.sentinel.SentinelSeat;

/**
 * The ports of one real server, all on 127.0.0.1. The server announces ports of the testkit to the other servers, so that their connections use our links.
 *
 * @param node the port for clients
 * @param announced the port at which other servers replicate this server, and which the server names in its replies
 * @param announcedBus the port at which other servers reach the cluster bus of this server
 * @param process the port at which the process listens for clients and replicas
 * @param processBus the port at which the process listens for the cluster bus
 */
record ServerPorts(NodeName name, int node, int announced, int announcedBus, int process, int processBus) {

    boolean isSentinel() {
        return name.value().startsWith(SentinelSeat.KIND);
    }
}
