package io.embeddedcluster.world;

import io.embeddedcluster.fault.LinkFaults;
import java.util.Properties;

/**
 * The network over which the clients beside one cluster reach another cluster, as MirrorMaker does. {@link World#link(String, RunningCluster,
 * RunningCluster)} makes it. Its methods disturb both directions, and no other client of either cluster.
 *
 * <p>Only the testkit implements this interface. Threading: any thread.
 */
public interface ClusterLink extends LinkFaults {

    /**
     * Returns a new copy of the addresses and logins with which a client uses this link, such as {@code bootstrap.servers}. The client also reaches all
     * other nodes of the far cluster over the link, except the nodes that the test adds later.
     */
    Properties properties();
}
