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

    // Reference exploration#static-fields: The testkit watches the static fields of your test class, of its helpers,
    // and of the classes that they refer to. It notices changes of numbers, collections, Micrometer's counters, and the
    // recorded calls of Mockito's mocks.
    // Reference exploration#static-fields: If a run has changed a static field of your test, and nothing resets the
    // field before the next run, each run gets a new JVM. This costs several seconds. To avoid this cost, reset the
    // field in `@BeforeEach`. The summary of the exploration names the field.
    // Reference exploration#static-fields: If the test passes once in a JVM, but fails the second time, the testkit
    // gives each run a new JVM.
    // Reference exploration#static-fields: The testkit cannot look into most objects of libraries. For example, it does
    // not notice old requests in a static WireMock server. So reset such an object yourself, in `@BeforeEach`.
    // Reference exploration#static-fields: If the exploration [runs without extra JVMs](#slower-modes), the testkit
    // watches no field, so reset all static fields yourself.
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
