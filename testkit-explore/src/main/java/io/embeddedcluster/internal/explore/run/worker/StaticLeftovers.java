package io.embeddedcluster.internal.explore.run.worker;

import io.embeddedcluster.internal.jvm.LoadedAgent;
import io.embeddedcluster.internal.source.StaticFields;
import io.embeddedcluster.internal.source.TestCode;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Watches the {@link StaticFields} around each run of a worker. Threading: the thread of the test. */
public final class StaticLeftovers {

    private final LoadedAgent agent;
    private final StaticFields fields;
    private Runnable endOfRun = () -> {};
    private Optional<String> met = Optional.empty();

    /** Begins before the first run of a JVM. */
    public StaticLeftovers(LoadedAgent agent) {
        this.agent = agent;
        fields = new StaticFields(agent::isInitialized);
    }

    /** Reads the fields after the setup of a test. */
    public void runBegins(TestCode code) {
        met = fields.testBegins(code);
        Runnable endOfWatch = agent.watchBounds(
                fields.uninitialized().map(type -> type.getName() + ".<clinit>").collect(Collectors.toSet()),
                new LoadedAgent.Bounds() {
                    @Override
                    public void begins(@Nullable Object[] objects) {}

                    @Override
                    public @Nullable Object ends(@Nullable Object end, boolean isThrown) {
                        fields.hasInitialized(LoadedAgent.hookedFrame().getDeclaringClass(), code);
                        return end;
                    }
                });
        endOfRun = () -> {
            endOfWatch.run();
            fields.testHasEnded(code);
        };
    }

    /** Reads the fields at rest, before the cleanup of the test. */
    public void runHasEnded() {
        endOfRun.run();
        endOfRun = () -> {};
    }

    /** {@return the field in which the last run has met the results of an earlier run} */
    public Optional<String> take() {
        Optional<String> field = met;
        met = Optional.empty();
        return field;
    }
}
