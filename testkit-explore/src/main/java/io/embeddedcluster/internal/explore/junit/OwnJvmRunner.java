package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.explore.run.Outcome;
import io.embeddedcluster.internal.explore.run.Run;
import io.embeddedcluster.internal.explore.run.Runner;
import io.embeddedcluster.internal.explore.run.store.NamedServers;
import io.embeddedcluster.internal.explore.run.store.SeenStores;
import io.embeddedcluster.internal.explore.run.stub.UnlinkedCalls;
import io.embeddedcluster.internal.explore.run.worker.StreamsDefault;
import io.embeddedcluster.internal.junit.TestAnnotations;
import io.embeddedcluster.internal.jvm.LoadedAgent;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Executes the runs of one exploration in the JVM of the test. Threading: the thread of the exploration. */
final class OwnJvmRunner implements Runner {
    private final ExtensionContext test;
    private final Execution execution;
    private final boolean isAlone;
    private final NamedServers named;
    private final UnlinkedCalls httpCalls;
    private Optional<LoadedAgent> agent = Optional.empty();
    private Optional<String> againstAgent = Optional.empty();

    /** Lets JUnit execute one run. */
    interface Execution {
        CompletableFuture<Outcome> begin(Run run, long seed, Optional<LoadedAgent> agent, OwnJvmGuard guard);
    }

    /** @param isAlone whether no other test runs meanwhile; the agent would mix the calls of such a test with the calls of the run */
    OwnJvmRunner(JunitExploration exploration, boolean isAlone, Execution execution) {
        this.test = exploration.test();
        this.named = exploration.spec().outside();
        this.isAlone = isAlone;
        this.execution = execution;
        httpCalls = new UnlinkedCalls(test.getRequiredTestClass());
    }

    /** Executes a run without the old stores of Kafka Streams, unless other tests can start Streams meanwhile. */
    static <T> T withoutOldStores(ExtensionContext test, Supplier<T> run) {
        return TestAnnotations.allowsParallelTests(test) ? run.get() : StreamsDefault.inNewFolder(run);
    }

    /** Executes a run, and undoes it in the databases of containers, unless other tests can use them meanwhile. */
    static <T> T undoAfter(boolean isAlone, Supplier<T> run) {
        return isAlone ? Bridge.data().undoAfter(run) : run.get();
    }

    @Override
    public CompletableFuture<Outcome> begin(Run run, long seed) {
        OwnJvmGuard guard = new OwnJvmGuard(named, isAlone);
        Runnable endOfWatch =
                agent.filter(any -> !run.hasFaults()).map(httpCalls::watch).orElse(() -> {});
        try {
            return withoutOldStores(test, () -> execution.begin(run, seed, agent, guard))
                    .thenApply(outcome -> outcome.with(guard.end()));
        } catch (RuntimeException | Error breakdown) {
            SeenStores unusedWithoutRun = guard.end();
            throw breakdown;
        } finally {
            endOfWatch.run();
        }
    }

    @Override
    public boolean canGuard() {
        return OwnJvmGuard.isPossible(named);
    }

    @Override
    public boolean seesCalls() {
        return LoadedAgent.find().isPresent();
    }

    // Reference operating-systems#the-agent-in-the-jvm-of-the-test: Without its agent, or if JUnit runs tests in
    // parallel in this JVM, the testkit [must guess](exploration.md#whose-call-it-is) whether the test or the
    // application has sent a request. The summary of the exploration says so in one line.
    @Override
    public void watchCalls() {
        if (!isAlone) {
            againstAgent = Optional.of("JUnit runs tests in parallel in this JVM");
        } else {
            try {
                agent = Optional.of(ExploringJvm.get().attachment.agent());
            } catch (IOException refusal) {
                againstAgent = Optional.of(String.valueOf(refusal.getMessage()));
            }
        }
    }

    @Override
    public List<String> remarks() {
        Stream<String> ofAgent = againstAgent.stream()
                .map(reason -> "The testkit sees only the calls in which the test's own thread waits, because " + reason
                        + ". So a fault can hit other sends of the test.");
        return Stream.concat(ofAgent, httpCalls.remark().stream()).toList();
    }
}
