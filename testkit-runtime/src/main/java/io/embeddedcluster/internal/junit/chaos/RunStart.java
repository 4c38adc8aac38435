package io.embeddedcluster.internal.junit.chaos;

import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.junit.ClusterDeclaration;
import io.embeddedcluster.internal.junit.FreshRuns;
import io.embeddedcluster.internal.junit.SharedRuns;
import io.embeddedcluster.internal.junit.TestAnnotations;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;

/** Lets each run of a chaos test begin with the same data, unless the test relies on the clusters of its class. */
final class RunStart {

    private final FreshRuns fresh;
    private final SharedRuns shared;
    private final Optional<String> reasonToShare;

    RunStart(List<ClusterDeclaration<?>> declarations, ExtensionContext template) {
        fresh = new FreshRuns(declarations, template);
        shared = new SharedRuns(declarations, template);
        reasonToShare = shared.reason();
    }

    /**
     * Executes all runs of the test.
     *
     * @param runs gets a function that executes one run
     */
    void execute(
            Consumer<TestTemplateInvocationContext> junit, Consumer<Consumer<TestTemplateInvocationContext>> runs) {
        if (reasonToShare.isPresent()) {
            runs.accept(junit);
            return;
        }
        fresh.declarations().forEach(ClusterDeclaration::giveEachRunANewCluster);
        fresh.closeEarlierApplication();
        runs.accept(run -> fresh.undoAfter(() -> junit.accept(run)));
        if (TestAnnotations.isAlone(fresh.template())) {
            Bridge.data().remarkOnUnrestored(List.of()).ifPresent(System.out::println); // many tests have no logger
        }
    }

    /** {@return a sentence for the failure of a run that has met the data of earlier runs} */
    Optional<String> warning(int runNumber) {
        return reasonToShare
                .filter(any -> runNumber > 1 && shared.haveClusterOfClass())
                .map(reason -> "This run has begun with the data of the earlier runs, because " + reason);
    }
}
