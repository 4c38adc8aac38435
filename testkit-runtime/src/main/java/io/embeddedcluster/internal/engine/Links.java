package io.embeddedcluster.internal.engine;

import io.embeddedcluster.fault.Toxic;
import java.util.Collection;

/** The links between the nodes of a cluster, and between clients and nodes. Threading: any thread but an event loop. */
public interface Links {

    /**
     * Injects a fault into links. The fault stays until the caller ends the returned fault.
     *
     * @param description the description of the fault; the seed and this text determine the random numbers of the fault
     * @param share the share of the connections that the fault disturbs, above 0 and up to 1
     */
    InjectedFault disturb(Collection<LinkName> links, String description, Toxic toxic, double share);

    /**
     * Makes new connections of clients to a node fail, until the caller ends the returned fault. The engine cannot count these
     * connections, so the fault always reports that it fired once.
     *
     * @param isSilent true if the client gets no answer, false if its connection is refused
     */
    InjectedFault turnAway(String node, boolean isSilent);

    /**
     * Resets the connections that are open over these links. The parameters are those of {@link #disturb}.
     *
     * @return how many connections were reset
     */
    int reset(Collection<LinkName> links, String description, double share);

    /**
     * Makes the network forget the connections that are open over these links. The parameters are those of {@link #disturb}.
     *
     * @param resetsSender whether the end that sends over a link gets a reset at once
     * @throws UnsupportedOperationException if the links are between two nodes that have no open connection
     */
    InjectedFault forget(Collection<LinkName> links, String description, double share, boolean resetsSender);
}
