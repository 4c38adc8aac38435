package io.embeddedcluster.internal.junit.chaos;

import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.junit.ClusterDeclaration;
import io.embeddedcluster.internal.junit.FreshState;
import io.embeddedcluster.internal.junit.SharedStateSigns;
import io.embeddedcluster.internal.junit.TestAnnotations;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;

/** Lets each run of a chaos test begin with the same data, unless the test relies on the clusters of its class. */
final class StartingData {

    private final FreshState fresh;
    private final SharedStateSigns shared;
    private final Optional<String> reasonToShare;

    StartingData(List<ClusterDeclaration<?>> declarations, ExtensionContext template) {
        fresh = new FreshState(declarations, template);
        shared = new SharedStateSigns(declarations, template);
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
