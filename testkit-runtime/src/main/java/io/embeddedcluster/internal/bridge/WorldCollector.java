package io.embeddedcluster.internal.bridge;

import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.util.Optional;
import java.util.function.Supplier;

/** A run that collects its world from the clusters of builders and containers. */
public interface WorldCollector {

    /** {@return the world; empty until the test has a cluster} */
    Optional<JoinedWorld> world();

    /** {@return the seed for the clusters of the run; 0 for any seed} */
    long seed();

    /** {@return whether the run that shows a find can use a cluster that an ordinary test has started} */
    boolean keepsClusters();

    /** {@return whether the test uses databases, and no cluster} */
    boolean hasOnlyDatabases();

    /** {@return whether the closing of this engine waits for the end of the test} */
    boolean keepsOpen(Engine engine);

    /** Notes that a test needs a setting, given as {@code name=value}, to repeat a find of this run. The supplier answers when the find is known. */
    void needSetting(Supplier<Optional<String>> setting);

    /** Sets the expression with which a test gets its world, and the class that it needs, to repeat a find of this run. */
    void getWorldBy(String code, String className);
}
