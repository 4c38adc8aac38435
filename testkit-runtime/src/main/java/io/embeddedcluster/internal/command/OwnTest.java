package io.embeddedcluster.internal.command;

import io.embeddedcluster.internal.bridge.ProgramExplorer;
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

    /** As {@link ProgramExplorer#exploreOwnTest}. */
    public Optional<Boolean> explore(Duration limit, long seed, PrintWriter out) {
        return ProgramExplorer.get()
                .exploreOwnTest(
                        name,
                        ofRun -> new Execution(LaunchedWorld.start(List.of(system), ofRun, false), steps),
                        limit,
                        seed,
                        out);
    }

    private record Execution(LaunchedWorld launched, Consumer<World> steps) implements ProgramExplorer.Execution {

        @Override
        public JoinedWorld world() {
            return launched.world();
        }

        @Override
        public void proceed() {
            steps.accept(world());
        }

        @Override
        public String symptom(Throwable failure) {
            return failure.getClass().getName();
        }

        @Override
        public void close() {
            launched.close();
        }
    }
}
