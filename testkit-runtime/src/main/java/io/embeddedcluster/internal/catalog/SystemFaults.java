package io.embeddedcluster.internal.catalog;

import io.embeddedcluster.internal.edge.EdgeRequest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Gives the faults at moments their targets in one system. Threading: any thread but an event loop, unless a method says otherwise. */
public interface SystemFaults {

    /** {@return the faults that only this system has, as far as its engine can inject them} Explorations and schedules both read this list. */
    default List<FaultType> faultTypes() {
        return List.of();
    }

    /** {@return whether the nodes are servers} Otherwise they only connect the clients, an instance can listen on a port, and the system names its own faults of connections. */
    default boolean hasServers() {
        return true;
    }

    /** {@return a name for what the servers keep for the sender of a request, such as its session} Threading: any thread. */
    default Optional<String> presence(EdgeRequest request) {
        return Optional.empty();
    }

    /** {@return a wait until the present clients have learned of a client that is about to start; empty if they need no time for this} */
    default Optional<Consumer<FaultContext>> waitForNewcomer() {
        return Optional.empty();
    }

    /** Ends one {@link #presence} at once, as the servers would do after their timeout. Does nothing if the engine cannot do this. */
    default void expire(EdgeRequest request) {}

    /** Ends the open transactions, and the memberships of all clients with other ids, as the servers would do after their timeouts. */
    default void expireClientsBut(Set<String> clientIds) {}
}
