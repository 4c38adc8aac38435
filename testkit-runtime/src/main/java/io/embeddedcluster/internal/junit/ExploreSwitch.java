package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.application.HostedApplication;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.Note;
import io.embeddedcluster.internal.explore.ExplorationSpec;
import io.embeddedcluster.internal.explore.Explored;
import io.embeddedcluster.internal.explore.plan.PlanException;
import io.embeddedcluster.internal.explore.run.Outcome;
import io.embeddedcluster.internal.explore.run.Run;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.junit.WorkerOrders.Execute;
import io.embeddedcluster.internal.junit.retry.Retries;
import io.embeddedcluster.internal.source.QuarkusTests;
import io.embeddedcluster.internal.world.Closings;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Explores ordinary tests if the setting {@code embeddedcluster.explore} is true. Each test first runs as usual. The explorations follow when its
 * outermost class has ended, because each {@link NestedRun} calls the {@code @BeforeAll} and {@code @AfterAll} methods again. An
 * {@code @ExploreTest} whose runs need a class of their own comes here too.
 *
 * <p>Threading: any thread.
 */
final class ExploreSwitch {

    private static final Namespace NAMESPACE = Namespace.create(ExploreSwitch.class);
    private static final ExploreTemplate.Attributes DEFAULTS =
            new ExploreTemplate.Attributes(0, 0, List.of(), List.of());

    private static volatile boolean hasHadCandidate;

    private final ExtensionContext outermost;
    private final boolean waitsForLastTest;
    private final Map<String, Candidate> candidates = new LinkedHashMap<>();
    private boolean hasExplored;

    /**
     * One test to explore.
     *
     * @param obstacle why the test cannot be explored, if this is known already
     * @param isDemanded whether the test itself asks for its exploration, so that an obstacle is a failure
     */
    private record Candidate(
            JunitExploration exploration,
            FreshRuns fresh,
            UsedClusters used,
            Optional<String> obstacle,
            boolean isDemanded) {}

    private record Deferred(List<Runnable> explorations) {}

    private ExploreSwitch(ExtensionContext outermost) {
        this.outermost = outermost;
        this.waitsForLastTest = QuarkusTests.have(outermost.getUniqueId());
    }

    /**
     * Returns whether the setting is true, outside of a nested run.
     *
     * @throws ExtensionConfigurationException if the setting is wrong
     */
    static boolean isOn(ExtensionContext context) {
        String value = JunitExploration.setting(context, ConfigurationParameters.EXPLORE)
                .orElse("false");
        if (!value.matches("true|false")) {
            throw new ExtensionConfigurationException(
                    ConfigurationParameters.EXPLORE + ": " + value + " (expected: true or false)");
        }
        return value.equals("true") && NestedRun.of(context).isEmpty();
    }

    /** {@return whether a test of this JVM has come to the switch} */
    static boolean hasHadCandidate() {
        return hasHadCandidate;
    }

    /** {@return the explorations of the outermost class around a test or class, if it has any} */
    static Optional<ExploreSwitch> existing(ExtensionContext context) {
        return Optional.ofNullable(context.getStore(NAMESPACE).get(ExploreSwitch.class, ExploreSwitch.class));
    }

    /** {@return the explorations of the outermost class around a test} */
    static ExploreSwitch around(ExtensionContext context) {
        ExtensionContext outermost = ClusterDeclaration.outermostClass(context);
        Store store = outermost.getStore(NAMESPACE);
        return Objects.requireNonNull(store.getOrComputeIfAbsent(
                ExploreSwitch.class,
                key -> {
                    ExploreSwitch made = new ExploreSwitch(outermost);
                    // JUnit calls no callback after a class whose methods alone have the annotations.
                    store.put(StoredResource.class, new StoredResource(() -> made.exploreAfter(outermost)));
                    if (made.waitsForLastTest) {
                        afterLastTest(outermost).add(made::exploreAll);
                    }
                    return made;
                },
                ExploreSwitch.class));
    }

    /** JUnit closes its oldest resource last. So all classes share one resource, which is older than the first application. */
    private static List<Runnable> afterLastTest(ExtensionContext context) {
        Store store = context.getRoot().getStore(NAMESPACE);
        Deferred deferred = store.getOrComputeIfAbsent(
                Deferred.class,
                key -> {
                    List<Runnable> explorations = new CopyOnWriteArrayList<>();
                    store.put(StoredResource.class, new StoredResource(() -> Closings.runAll(explorations)));
                    return new Deferred(explorations);
                },
                Deferred.class);
        return Objects.requireNonNull(deferred).explorations();
    }

    /** Takes note of an ordinary test that has just ended. */
    void add(ExtensionContext test) {
        if (TestWorlds.declarations(test).isEmpty()
                && UsedClusters.of(test).members().isEmpty()) {
            return;
        }
        hasHadCandidate = true;
        if (choosesItsFaults(test.getRequiredTestMethod())) {
            return;
        }
        try {
            add(JunitExploration.of(test, DEFAULTS, 1), test, false);
        } catch (IllegalArgumentException misuse) {
            throw new ExtensionConfigurationException(
                    ConfigurationParameters.EXPLORE + ": " + misuse.getMessage(), misuse);
        }
    }

    /** @param ended the ordinary run of the test */
    synchronized void add(JunitExploration exploration, ExtensionContext ended, boolean isDemanded) {
        List<ClusterDeclaration<?>> declarations = TestWorlds.declarations(ended);
        candidates.put(
                exploration.test().getUniqueId(),
                new Candidate(
                        exploration,
                        new FreshRuns(declarations, ended),
                        isParallel(ended) ? UsedClusters.NONE : UsedClusters.of(ended),
                        obstacle(ended, declarations),
                        isDemanded && ended.getExecutionException().isEmpty()));
    }

    static boolean isParallel(ExtensionContext test) {
        return test.getConfigurationParameter(SecondJunit.PARALLEL)
                .filter(Boolean::parseBoolean)
                .isPresent();
    }

    private static boolean choosesItsFaults(Method test) {
        return AnnotationSupport.findRepeatableAnnotations(test, ExtendWith.class).stream()
                .flatMap(extensions -> Stream.of(extensions.value()))
                .anyMatch(FaultTemplate.class::isAssignableFrom);
    }

    private static Optional<String> obstacle(ExtensionContext test, List<ClusterDeclaration<?>> declarations) {
        if (test.getExecutionException().isPresent()) {
            return Optional.of("the test has not passed as an ordinary test");
        }
        if (AnnotationSupport.isAnnotated(test.getRequiredTestMethod(), TestFactory.class)) {
            return Optional.of(
                    "the tests of a @TestFactory share their clusters (expected: @Test, or a parameterized test)");
        }
        if (declarations.isEmpty() && isParallel(test)) {
            return Optional.of(
                    "JUnit runs tests in parallel, so a fault could hit the cluster of another test (expected: "
                            + SecondJunit.PARALLEL + "=false)");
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

    /** Closes the applications of the tests with undeclared clusters, if this class is the outermost class. */
    synchronized void closeApplicationsAfter(ExtensionContext ended) {
        if (ended.getUniqueId().equals(outermost.getUniqueId())) {
            candidates.values().stream()
                    .filter(candidate -> candidate.obstacle().isEmpty())
                    .map(Candidate::used)
                    .filter(used -> !used.members().isEmpty())
                    .forEach(used -> used.application().ifPresent(HostedApplication::close));
        }
    }

    /**
     * Explores the tests, if this class is the outermost class. {@link QuarkusTests} follow after the last test instead.
     *
     * @throws AssertionError with the first find; the other finds are suppressed exceptions
     */
    synchronized void exploreAfter(ExtensionContext ended) {
        if (!ended.getUniqueId().equals(outermost.getUniqueId())) {
            return;
        }
        closeApplicationsAfter(ended);
        if (!candidates.isEmpty()) {
            emptyStaticFields();
        }
        if (waitsForLastTest) {
            return;
        }
        try {
            exploreAll();
        } catch (AssertionError | RuntimeException failure) {
            if (Retries.isRetriedInSameJvm(outermost)) {
                failEngine(failure);
            }
            throw failure;
        }
    }

    /** observed: with retries, Surefire 3.5.5 and 3.5.6 count each failure of a class as a flake if one of its tests has passed. */
    private void failEngine(Throwable failure) {
        afterLastTest(outermost).add(() -> {
            throw new AssertionError(failure.getMessage(), failure);
        });
    }

    private synchronized void exploreAll() {
        if (hasExplored) {
            return;
        }
        hasExplored = true;
        List<Candidate> all = List.copyOf(candidates.values());
        candidates.clear();
        Retries.repeatFailure(outermost);
        List<AssertionError> finds = new ArrayList<>();
        List<String> withoutResult = new ArrayList<>();
        for (Candidate candidate : all) {
            ExplorationSpec spec = candidate.exploration().spec();
            Explored explored = candidate
                    .obstacle()
                    .map(reason -> Explored.notAtAll(spec, reason))
                    .orElseGet(() -> explore(candidate, finds));
            Explored marked = candidate.isDemanded() ? explored : explored.bySwitch();
            candidate.exploration().publish(marked, outermost);
            marked.summary().complaint(spec.failures()).map(AssertionError::new).ifPresent(finds::add);
            if (marked.summary().isWithoutResult() && !candidate.isDemanded()) {
                withoutResult.add(spec.test());
            }
            if (candidate.isDemanded() && !explored.summary().obstacle().isEmpty()) {
                finds.add(new AssertionError(explored.summary().text().strip()));
            }
        }
        if (!withoutResult.isEmpty()) {
            System.out.println("The switch has judged no case of these tests: " + String.join(", ", withoutResult));
        }
        if (!finds.isEmpty()) {
            finds.stream().skip(1).forEach(finds.get(0)::addSuppressed);
            Retries.keepFailure(outermost, String.valueOf(finds.get(0).getMessage()));
            throw finds.get(0);
        }
    }

    /** The nested runs fill these fields again. */
    private void emptyStaticFields() {
        for (ClusterDeclaration<?> declaration : TestWorlds.declarations(outermost)) {
            ClusterFields marked = new ClusterFields(declaration.system());
            marked.ofClass(outermost.getRequiredTestClass(), outermost).forEach(field -> marked.clear(field, null));
        }
    }

    /** A test can need the topics or queues that a static initializer has created in its lasting cluster. */
    private Explored explore(Candidate candidate, List<AssertionError> finds) {
        Iterator<UndeclaredRun.Mode> modes = candidate.used().modes().iterator();
        Explored explored;
        do {
            explored = explore(candidate, candidate.exploration().describe(false, modes.next()), finds);
        } while (!explored.summary().obstacle().isEmpty() && modes.hasNext());
        return explored;
    }

    private Explored explore(Candidate candidate, WorkerOrders.ExploredTest test, List<AssertionError> finds) {
        ExplorationSpec spec = candidate.exploration().spec();
        List<NestedRun> runs = new ArrayList<>();
        Optional<Explored> explored;
        try {
            candidate.fresh().replaceClustersOfOwner(0);
            explored = candidate
                    .exploration()
                    .run((run, seed) -> execute(candidate, new Execute(test, run, seed, false), runs), test);
        } catch (PlanException refusal) {
            return Explored.notAtAll(spec, String.valueOf(refusal.getMessage()));
        }
        Stream.concat(
                        runs.stream().flatMap(run -> run.find().stream()),
                        explored.stream().flatMap(result -> result.failuresOfWorkers().values().stream()))
                .forEach(find -> {
                    find.addSuppressed(new Note("The exploration of " + spec.test() + " has found this failure."));
                    finds.add(find);
                });
        return explored.orElseGet(
                () -> Explored.notAtAll(spec, runs.get(runs.size() - 1).obstacle()));
    }

    private static CompletableFuture<Outcome> execute(Candidate candidate, Execute order, List<NestedRun> runs) {
        Run run = order.run();
        ExtensionContext test = candidate.exploration().test();
        candidate.fresh().replaceClustersOfOwner(order.seed());
        BooleanSupplier execution = () -> {
            NestedRun nested = candidate
                    .fresh()
                    .undoAfter(() -> NestedRun.execute(
                            run, order.test(), order.seed(), test::getConfigurationParameter, () -> {}));
            runs.add(nested);
            return nested.find().isPresent() || nested.otherFailure().isPresent();
        };
        if (run.showsFind()) {
            boolean unusedHasFailed = execution.getAsBoolean();
        } else {
            QuietConsole.unlessFailed(test, execution);
        }
        return CompletableFuture.completedFuture(
                runs.get(runs.size() - 1).otherFailure().isPresent()
                        ? run.outcome().withFailedCleanup()
                        : run.outcome());
    }
}
