package io.embeddedcluster.internal.explore;

import java.util.concurrent.CompletableFuture;

/** Gives each run of an exploration new clusters and a new execution of the test. Threading: the thread of the exploration. */
@FunctionalInterface
public interface Runner {

    /**
     * Begins a run. A runner that leaves out a run ends the exploration.
     *
     * @param seed of the clusters; 0 for a random seed
     * @return completes when the run has ended and its clusters are closed
     */
    CompletableFuture<?> begin(Run run, long seed);
}
