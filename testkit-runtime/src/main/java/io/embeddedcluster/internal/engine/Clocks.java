package io.embeddedcluster.internal.engine;

/** The wall clocks of the nodes of a cluster. Threading: any thread but an event loop. */
public interface Clocks {

    /** Makes the wall clock of a node wrong, until the caller ends the returned fault. */
    InjectedFault disturb(String node, ClockError error);
}
