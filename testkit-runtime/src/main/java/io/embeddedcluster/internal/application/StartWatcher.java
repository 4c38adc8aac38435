package io.embeddedcluster.internal.application;

import io.embeddedcluster.world.Instance;

/** Aims faults at the starts of instances. Threading: any thread but an event loop. */
public interface StartWatcher {

    /** The factory of an instance is about to run on this thread. */
    void starts(Instance instance);

    /** Waits for the end of the faults that have come at a moment of a start since a time of {@link System#nanoTime}, and returns whether there were any. */
    boolean awaitFaultsSince(long nanos);
}
