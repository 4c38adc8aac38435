package io.embeddedcluster.internal.engine;

/** The disks of the nodes of a cluster. Threading: any thread but an event loop. */
public interface Disks {

    /**
     * Injects a fault into the disk of a node. The fault stays until the caller ends the returned fault, even if the node restarts.
     *
     * @param description the description of the fault; the seed and this text determine the random numbers of the fault
     */
    InjectedFault disturb(String node, String description, DiskFault fault);
}
