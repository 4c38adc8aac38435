package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.internal.explore.run.store.NamedServers;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Gives each run of an exploration new clusters and a new execution of the test. Threading: the thread of the exploration. */
@FunctionalInterface
public interface Runner {

    /**
     * Begins a run. If the test's own JVM leaves out a run, the exploration ends.
     *
     * @param seed of the clusters; 0 for a random seed
     * @return completes when the run has ended and its clusters are closed
     */
    CompletableFuture<Outcome> begin(Run run, long seed);

    /** Begins runs whose test methods overlap as far as possible. */
    default List<CompletableFuture<Outcome>> beginTogether(List<? extends Run> runs, long seed) {
        return runs.stream().map(run -> begin(run, seed)).toList();
    }

    /** {@return false if this runner refuses each run, because it cannot keep a run away from the servers outside the test} */
    default boolean canGuard() {
        return true;
    }

    /** {@return the beginning of the option with which the user of this runner names servers outside the test} */
    default String outsideOption() {
        return NamedServers.OPTION;
    }

    /** Lets later runs see whose call each request is. */
    default void watchCalls() {}

    /** {@return whether the runs see the calls of the test} A JVM can refuse the agent. */
    default boolean seesCalls() {
        return true;
    }

    /** {@return sentences about what the runs could not see} */
    default List<String> remarks() {
        return List.of();
    }

    /** {@return whether the program of this runner prints each find itself} */
    default boolean printsFinds() {
        return false;
    }
}
