package io.embeddedcluster.internal.zookeeper.server;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.zookeeper.handler.Handlers;
import io.embeddedcluster.internal.zookeeper.replicated.ReplicatedState;
import io.embeddedcluster.internal.zookeeper.watch.Watches;

/**
 * The parts of a server that serve clients.
 *
 * @param host the host of the server
 * @param service knows whether the server serves reads and writes, or reads only
 * @param state the state that this server has applied
 * @param handlers the handlers of reads and writes
 * @param watches the watches of the clients that are connected to this server
 * @param treeLimit refuses the writes that would fill the heap
 */
public record ServerContext(
        Host host,
        ClientService service,
        ReplicatedState state,
        Handlers handlers,
        Watches watches,
        TreeLimit treeLimit) {}
