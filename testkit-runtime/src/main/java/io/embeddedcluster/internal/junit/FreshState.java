package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.bridge.JunitExplorer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Lets each run of a test template begin in a known state: with a new test instance, new clients and new clusters.
 *
 * @param declarations of the clusters of the test
 */
public record FreshState(List<ClusterDeclaration<?>> declarations, ExtensionContext template) {

    /** {@return why runs would not begin in a known state, or would not follow one another} */
    public Optional<String> obstacle() {
        return sharedState()
                .or(() -> Optional.of(
                                "JUnit executes the runs in parallel (expected: @Execution(SAME_THREAD) on the method)")
                        .filter(reason -> areParallel()));
    }

    /** {@return why runs would not begin in a known state} */
    public Optional<String> sharedState() {
        if (template.getTestInstanceLifecycle().equals(Optional.of(Lifecycle.PER_CLASS))) {
            return Optional.of("all runs use the same test instance (expected: Lifecycle.PER_METHOD)");
        }
        if (declarations.stream().anyMatch(ClusterDeclaration::isHeldBeyondTest)) {
            return Optional.of("a static field or a @BeforeAll method has the cluster, so a run cannot get a new one"
                    + " (expected: only the test and its instance receive the cluster)");
        }
        return Optional.empty();
    }

    /** {@return whether JUnit executes the runs at the same time} */
    public boolean areParallel() {
        return TestAnnotations.isParallel(template);
    }

    /** Gives the next run new clusters with this seed; 0 for a random seed. */
    public void beginRun(long seed) {
        declarations.forEach(declaration -> declaration.giveEachRunANewCluster(seed));
        replaceClustersOfOwner(seed);
    }

    /** Closes the application of earlier tests, with the databases in memory that it has created. */
    public void closeEarlierApplication() {
        Bridge.data().endAsRun(() -> replaceClustersOfOwner(0));
    }

    /**
     * Executes a run, closes its application, and undoes the run in the stores that outlast it. If other tests can use these stores
     * meanwhile, the method only executes the run.
     */
    public void undoAfter(Runnable run) {
        if (!TestAnnotations.isAlone(template)) {
            run.run();
            return;
        }
        JunitExplorer.get().undoAfter(() -> {
            run.run();
            replaceClustersOfOwner(0);
        });
    }

    /** Closes the clusters of the last run, if an owner other than JUnit keeps them. The next run gets clusters with this seed. */
    public void replaceClustersOfOwner(long seed) {
        declarations.stream()
                .findFirst()
                .flatMap(ClusterDeclaration::otherOwner)
                .filter(any -> !Bridge.keepsApplication())
                .ifPresent(owner -> owner.replace(template, seed));
    }
}
