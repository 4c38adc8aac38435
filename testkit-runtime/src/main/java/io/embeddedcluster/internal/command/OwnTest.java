package io.embeddedcluster.internal.command;

import io.embeddedcluster.internal.explore.Exploration;
import io.embeddedcluster.internal.explore.ExplorationSpec;
import io.embeddedcluster.internal.explore.Summary;
import io.embeddedcluster.internal.explore.trial.Trial;
import io.embeddedcluster.internal.store.StoreWatch;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.world.World;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A test that a stand-alone program brings itself, as its demo does.
 *
 * @param steps run the test in a world with a new cluster of the system
 */
public record OwnTest(String name, LaunchedSystem system, Consumer<World> steps) {

    /**
     * Explores the test until its first failure, and prints each run. Prints the summary if no run has failed.
     *
     * @param seed 0 for a random seed
     * @return whether a run with faults has failed; empty if the test fails without faults
     */
    public Optional<Boolean> explore(Duration limit, long seed, PrintWriter out) {
        try (ProgramRuns runs = new ProgramRuns(
                List.of(system), launched -> new Execution(launched.world(), steps), StoreWatch.NONE, out)) {
            Optional<Summary> explored =
                    Exploration.summarize(ExplorationSpec.ofOwnTest(name, limit, seed, List.of(), true), runs);
            explored.filter(summary -> !runs.hasFailed())
                    .ifPresent(summary -> summary.text().lines().forEach(out::println));
            out.flush();
            return explored.map(any -> runs.hasFailed());
        }
    }

    private record Execution(JoinedWorld world, Consumer<World> steps) implements Trial {

        @Override
        public void proceed() {
            steps.accept(world);
        }

        @Override
        public String symptom(Throwable failure) {
            return failure.getClass().getName();
        }
    }
}
