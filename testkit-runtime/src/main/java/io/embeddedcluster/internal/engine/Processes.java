package io.embeddedcluster.internal.engine;

import java.util.Set;

/** The processes of the nodes. Threading: any thread but an event loop. */
public interface Processes {

    /**
     * Crashes one of these nodes at each moment that the fault selects, until the caller ends the returned fault. The fault counts
     * the moments of all these nodes together.
     *
     * @param nodes the names of the nodes
     * @param description the description of the fault; the seed and this text determine the random numbers of the fault
     */
    InjectedFault crash(Set<String> nodes, String description, CrashFault fault);

    /**
     * Slows some nodes down, until the caller ends the returned fault.
     *
     * @param nodes the names of the nodes
     */
    InjectedFault slowDown(Set<String> nodes, double factor);
}
