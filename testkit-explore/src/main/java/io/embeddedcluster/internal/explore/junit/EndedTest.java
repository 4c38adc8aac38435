package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.internal.application.HostedApplication;
import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.Note;
import io.embeddedcluster.internal.explore.junit.WorkerOrders.Execute;
import io.embeddedcluster.internal.explore.plan.PlanException;
import io.embeddedcluster.internal.explore.plan.agenda.Suite;
import io.embeddedcluster.internal.explore.plan.agenda.SuiteOrder;
import io.embeddedcluster.internal.explore.run.Outcome;
import io.embeddedcluster.internal.explore.run.Run;
import io.embeddedcluster.internal.explore.run.store.NamedServers;
import io.embeddedcluster.internal.explore.run.store.SeenStores;
import io.embeddedcluster.internal.explore.run.stub.StubUse;
import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import io.embeddedcluster.internal.explore.summary.Explored;
import io.embeddedcluster.internal.explore.summary.Summary;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.junit.ClusterDeclaration;
import io.embeddedcluster.internal.junit.FreshState;
import io.embeddedcluster.internal.junit.TestAnnotations;
import io.embeddedcluster.internal.junit.TestWorlds;
import io.embeddedcluster.internal.junit.platform.FailedTests;
import io.embeddedcluster.internal.junit.retry.Retries;
import io.embeddedcluster.internal.jvm.LoadedAgent;
import io.embeddedcluster.internal.source.ReportFolder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/** A test that has run as an ordinary test, and waits for its exploration. Threading: one thread at a time. */
final class EndedTest {
    private static final Namespace NAMESPACE = Namespace.create(EndedTest.class);

    private final JunitExploration exploration;
    private final FreshState fresh;
    private final Optional<String> obstacle;
    private final boolean isDemanded;
    private final boolean hasPassed;
    private final boolean hasFailed;
    private final boolean hasRunBesideOthers;
    private final long nanos;
    private UsedClusters used;

    /** @param isDemanded whether the test itself asks for its exploration, so that an obstacle is a failure */
    EndedTest(JunitExploration exploration, ExtensionContext ended, boolean isDemanded) {
        List<ClusterDeclaration<?>> declarations = TestWorlds.declarations(ended);
        this.exploration = exploration;
        this.nanos = System.nanoTime() - noteBegin(ended);
        this.fresh = new FreshState(declarations, ended);
        this.hasPassed = ended.getExecutionException().isEmpty();
        this.isDemanded = isDemanded && hasPassed;
        this.hasRunBesideOthers = TestAnnotations.allowsParallelTests(ended) && declarations.isEmpty();
        this.hasFailed = ended.getExecutionException()
                .filter(thrown -> !(thrown instanceof TestAbortedException))
                .isPresent();
        this.obstacle = obstacle(ended, declarations);
        this.used = TestAnnotations.allowsParallelTests(ended) && !hasRunBesideOthers
                ? UsedClusters.NONE
                : UsedClusters.of(ended);
    }

    private static Optional<String> obstacle(ExtensionContext test, List<ClusterDeclaration<?>> declarations) {
        if (test.getExecutionException().isPresent()) {
            return Optional.of("the test has not passed as an ordinary test");
        }
        if (AnnotationSupport.isAnnotated(test.getRequiredTestMethod(), TestFactory.class)) {
            return Optional.of(
                    "the tests of a @TestFactory share their clusters (expected: @Test, or a parameterized test)");
        }

        boolean canInject = declarations.stream()
                .flatMap(declaration -> declaration.runningCluster().stream())
                .allMatch(cluster ->
                        ClusterParts.of(cluster).engine().capabilities().contains(NodeCapability.REQUEST_FAULTS));
        return canInject
                ? Optional.empty()
                : Optional.of(
                        "the engine of its cluster has no faults on requests (expected: the engine embedded, or real servers that the testkit starts)");
    }

    /** {@return the time of the first call for this test} */
    static long noteBegin(ExtensionContext test) {
        return Objects.requireNonNull(
                test.getStore(NAMESPACE).getOrComputeIfAbsent(Long.class, any -> System.nanoTime(), Long.class));
    }

    /** A fault must not hit the cluster of a test that still runs, and Quarkus cannot start its application twice. */
    private boolean needsJvmAlone() {
        return hasRunBesideOthers || QuarkusTests.have(exploration.test().getUniqueId());
    }

    // Reference settings#a-time-limit-for-all-tests: All tests first run as usual. The explorations begin after the
    // last test, and share the given time. The tests of a `@Suite` are explored when the suite ends.
    // Reference settings#a-time-limit-for-all-tests: If Surefire uses several forked JVMs, the explorations begin after
    // each test class, and not after the last test. The first classes can then use up all the time.
    /** Only the whole suite shows how to share a limited time. */
    boolean waitsForLastTest() {
        return needsJvmAlone() || (exploration.suite().budget().hasLimit() && !isDemanded);
    }

    /** An application closes much faster while its servers still run. But a test of another class can still use it. */
    void classEnds() {
        if (!hasRunBesideOthers) {
            closeApplication();
        }
    }

    private void closeApplication() {
        if (obstacle.isEmpty() && !used.members().isEmpty()) {
            used.application().ifPresent(HostedApplication::close);
        }
    }

    SuiteOrder.Candidate candidate() {
        return new SuiteOrder.Candidate(
                exploration.earlier().turnOfTest(), used.places(), used.hasOnlyDatabases(), Duration.ofNanos(nanos));
    }

    /**
     * Explores some tests, and reports their summaries and failures.
     *
     * @return the failures that could not be reported, and that the caller must throw
     */
    static List<Throwable> exploreAll(List<EndedTest> tests, ExtensionContext reporter) {
        List<Throwable> unreported = new ArrayList<>();
        tests.forEach(EndedTest::closeApplication);
        List<Integer> sharerCounts = SuiteOrder.sharerCounts(
                tests.stream().map(test -> test.used.places()).toList());
        for (int index = 0; index < tests.size(); index++) {
            EndedTest test = tests.get(index);
            List<Throwable> failures = test.failuresAsFirstOf(sharerCounts.get(index), reporter);
            if (test.hasFailed || !failures.isEmpty()) {
                ExploringJvm.get().switchUse.noteResult();
            }
            if (!report(failures, test.exploration, reporter)) {
                unreported.addAll(failures);
            }
        }
        return unreported;
    }

    /** As {@link FailedTests#report}. */
    static boolean report(List<Throwable> failures, JunitExploration exploration, ExtensionContext reporter) {
        String name = exploration.spec().test();
        return FailedTests.report(failures, exploration.test(), name.substring(name.indexOf('#') + 1), reporter);
    }

    /** Explores the test, unless its exploration has failed in an earlier attempt of the build. */
    private List<Throwable> failuresAsFirstOf(int testCount, ExtensionContext reporter) {
        List<Throwable> failures = new ArrayList<>(Retries.keptFailures(exploration.test()));
        if (!failures.isEmpty()) {
            return failures;
        }
        try {
            ReportFolder.fix();
            resultAsFirstOf(testCount, failures).ifPresent(explored -> publish(explored, reporter, failures));
        } catch (RuntimeException | AssertionError | LinkageError breakdown) {
            failures.add(breakdown); // a build tool could lose it as the failure of a class
        }
        Retries.keepFailures(exploration.test(), failures);
        return failures;
    }

    /** {@return empty if the test uses no cluster after all} */
    private Optional<Explored> resultAsFirstOf(int testCount, List<Throwable> finds) {
        Suite suite = exploration.suite().firstOf(testCount);
        if (obstacle.isPresent()) {
            return Optional.of(
                    hasPassed
                            ? Explored.toMend(exploration.spec(), obstacle.get())
                            : Explored.notAtAll(exploration.spec(), obstacle.get()));
        }
        // Reference settings#a-time-limit-for-all-tests: When the time is over, the testkit tries no further fault. The
        // build can still take a little longer, for two reasons: the testkit finishes the repeats that confirm a
        // failure, and each `@ExploreTest` gets at least one run with a fault.
        if (suite.budget().isSpent() && !isDemanded) {
            return Optional.of(
                    Explored.postponed(exploration.spec(), exploration.earlier().untried()));
        }
        if (hasRunBesideOthers && !suite.budget().spendOn(this::mayUseClusterAlone) && !isDemanded) {
            return Optional.empty();
        }
        return Optional.of(explore(isDemanded ? suite.withoutOthers() : suite, finds));
    }

    /** The requests during the ordinary run can have come from other tests. If this repeat lacks a server, the exploration says so. */
    private boolean mayUseClusterAlone() {
        NamedServers named = exploration.spec().outside();
        if (!OwnJvmGuard.isPossible(named)) {
            return !used.members().isEmpty();
        }
        ExtensionContext test = exploration.test();
        OwnJvmGuard guard = new OwnJvmGuard(named, true);
        try (UsedClusters.Watch watch = new UsedClusters.Watch()) {
            Optional<Throwable> failure = Bridge.data().undoAfter(() -> {
                Optional<Throwable> ofTest = SecondJunit.execute(
                        test.getUniqueId(), Map.of(ExploreSwitch.PLAIN, ""), test::getConfigurationParameter);
                closeApplication();
                return ofTest;
            });
            if (failure.isEmpty() || !watch.members().isEmpty()) {
                used = new UsedClusters(watch.members(), used.application(), watch.places());
            }
        } finally {
            SeenStores unusedComeAgain = guard.end();
        }
        return !used.members().isEmpty();
    }

    private void publish(Explored explored, ExtensionContext reporter, List<Throwable> failures) {
        Explored marked = isDemanded ? explored : explored.bySwitch();
        Summary summary = marked.summary();
        exploration.publish(marked, reporter);
        if (!summary.isWithoutResult()) {
            ExploringJvm.get().switchUse.noteResult();
        }
        // Reference settings#retries-of-the-build: If a test fails in its ordinary run, without any fault, the build
        // retries it as usual. If it passes in the retry, the testkit then explores it.
        if (hasFailed) {
            return; // its own failure fails the build, unless a retry mends it and explores it
        }
        marked.complaint(exploration.spec().failures())
                .or(() -> Optional.of(summary.text().strip())
                        .filter(any -> isDemanded && !summary.obstacle().isEmpty()))
                .map(AssertionError::new)
                .ifPresent(failures::add);
    }

    /** A test can need the topics or queues that a static initializer has created in its lasting cluster. */
    private Explored explore(Suite suite, List<Throwable> finds) {
        List<Explored> attempts = new ArrayList<>();
        for (UndeclaredWorld.Mode mode : used.modes()) {
            Explored explored = explore(suite, exploration.describe(false, mode), finds);
            if (explored.summary().obstacle().isEmpty()) {
                return explored;
            }
            attempts.add(explored);
        }
        // A later attempt can fail only because it meets old data.
        return attempts.get(0);
    }

    private Explored explore(Suite suite, WorkerOrders.ExploredTest test, List<Throwable> finds) {
        ExplorationSpec spec = exploration.spec();
        List<NestedJunit> runs = new ArrayList<>();
        Optional<Explored> explored;
        try {
            fresh.replaceClustersOfOwner(0);
            explored = exploration.run(
                    new OwnJvmRunner(exploration, isAlone(), (run, seed, agent, guard) -> {
                        guard.includeThisThread();
                        return execute(new Execute(test, run, seed, false, false, StubUse.NONE), agent, runs);
                    }),
                    test,
                    suite);
        } catch (PlanException refusal) {
            return Explored.refused(spec, refusal);
        }
        Stream.concat(
                        runs.stream().flatMap(run -> run.find().stream()),
                        explored.stream().flatMap(result -> result.failuresOfWorkers().values().stream()))
                .forEach(find -> {
                    find.addSuppressed(new Note("The exploration of " + spec.test() + " has found this failure."));
                    finds.add(ExploringJvm.get()
                            .listedFinds
                            .forJunit(find, exploration.test().getUniqueId()));
                });
        return explored.orElseGet(
                () -> Explored.toMend(spec, runs.get(runs.size() - 1).obstacle()));
    }

    private boolean isAlone() {
        return waitsForLastTest() || !TestAnnotations.allowsParallelTests(exploration.test());
    }

    private CompletableFuture<Outcome> execute(Execute order, Optional<LoadedAgent> agent, List<NestedJunit> runs) {
        Run run = order.run();
        ExtensionContext test = exploration.test();
        fresh.replaceClustersOfOwner(order.seed());
        BooleanSupplier execution = () -> {
            NestedJunit nested = OwnJvmRunner.undoAfter(
                    isAlone(),
                    () -> NestedJunit.execute(order, used.members(), agent, test::getConfigurationParameter, () -> {}));
            runs.add(nested);
            return nested.find().isPresent() || nested.otherFailure().isPresent();
        };
        QuietConsole.unlessFailed(test, run, execution);
        return CompletableFuture.completedFuture(
                runs.get(runs.size() - 1).otherFailure().isPresent()
                        ? run.outcome().withFailedCleanup()
                        : run.outcome());
    }
}
