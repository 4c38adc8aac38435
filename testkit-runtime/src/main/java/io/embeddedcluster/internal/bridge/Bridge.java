package io.embeddedcluster.internal.bridge;

import io.embeddedcluster.internal.world.JoinedWorld;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Supplier;

/**
 * The only static state of explorations. JUnit, Spring and Testcontainers create the classes of the testkit themselves, and so cannot hand them the
 * present run. These classes ask the bridge instead.
 */
public final class Bridge {
    private static final LastingDatabases DATA = new LastingDatabases();
    private static final LastingParts LASTING = new LastingParts();
    /** The loader of a test can have a second copy of the testkit, as in Quarkus. */
    private static final Optional<Explorer> EXPLORER =
            ServiceLoader.load(Explorer.class, Explorer.class.getClassLoader()).findFirst();

    private static volatile Optional<Explorations> explorations = Optional.empty();

    /** The explorations of this JVM. */
    public interface Explorations {
        /** As {@link Bridge#undeclaredRun}. */
        Optional<? extends WorldCollector> undeclaredRun();

        /** As {@link Bridge#keptContext}. */
        Optional<? extends ContextKeeper> keptContext();

        /** As {@link Bridge#contextStarts}. */
        void contextStarts(JoinedWorld world);
    }

    private Bridge() {}

    static Explorer explorer() {
        return EXPLORER.orElseThrow(() -> new IllegalStateException(
                "the class path lacks testkit-explore (expected: the module of a system with all its dependencies)"));
    }

    /** {@return the databases that outlast a run} */
    public static LastingDatabases data() {
        return DATA;
    }

    /** {@return the other parts of containers that outlast a run} */
    public static LastingParts lasting() {
        return LASTING;
    }

    /** {@return the explorations of this JVM} The first call decides. */
    public static synchronized Explorations explorations(Supplier<Explorations> first) {
        explorations = explorations.or(() -> Optional.of(first.get()));
        return explorations.orElseThrow();
    }

    /** {@return the present run, if it collects the clusters that no annotation has declared} */
    public static Optional<WorldCollector> undeclaredRun() {
        return explorations.flatMap(Explorations::undeclaredRun);
    }

    /** {@return the keeper of the present run's application context, if a worker wants to keep this context} It need not have started yet. */
    public static Optional<ContextKeeper> keptContext() {
        return explorations.flatMap(Explorations::keptContext);
    }

    /** {@return whether a worker keeps an application context that has started} */
    public static boolean keepsApplication() {
        return keptContext().filter(ContextKeeper::hasApplication).isPresent();
    }

    /** Shows the present run the world of an application context that has no bean yet. */
    public static void contextStarts(JoinedWorld world) {
        explorations.ifPresent(known -> known.contextStarts(world));
    }
}
