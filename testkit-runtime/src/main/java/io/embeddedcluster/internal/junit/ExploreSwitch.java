package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.Note;
import io.embeddedcluster.internal.explore.Exploration;
import io.embeddedcluster.internal.explore.ExplorationSpec;
import io.embeddedcluster.internal.explore.Explored;
import io.embeddedcluster.internal.fault.ClusterParts;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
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
 * outermost class has ended, because each {@link NestedRun} calls the {@code @BeforeAll} and {@code @AfterAll} methods again.
 *
 * <p>Threading: any thread.
 */
final class ExploreSwitch {

    private static final Namespace NAMESPACE = Namespace.create(ExploreSwitch.class);
    private static final ExploreTemplate.Attributes DEFAULTS = new ExploreTemplate.Attributes(0, 0, List.of());

    private final ExtensionContext outermost;
    private final Map<String, Candidate> candidates = new LinkedHashMap<>();

    /** @param obstacle why the test cannot be explored, if this is known already */
    private record Candidate(ExtensionContext test, ExplorationSpec spec, FreshRuns fresh, Optional<String> obstacle) {}

    private ExploreSwitch(ExtensionContext outermost) {
        this.outermost = outermost;
    }

    /**
     * Returns the explorations of the outermost class around a test or class; empty if the setting is off, and inside a nested run.
     *
     * @throws ExtensionConfigurationException if the setting is wrong
     */
    static Optional<ExploreSwitch> of(ExtensionContext context) {
        String value = JunitExplorations.setting(context, ConfigurationParameters.EXPLORE)
                .orElse("false");
        if (!value.matches("true|false")) {
            throw new ExtensionConfigurationException(
                    ConfigurationParameters.EXPLORE + ": " + value + " (expected: true or false)");
        }
        if (value.equals("false") || NestedRun.of(context).isPresent()) {
            return Optional.empty();
        }
        ExtensionContext outermost = ClusterDeclaration.outermostClass(context);
        Store store = outermost.getStore(NAMESPACE);
        return Optional.ofNullable(store.getOrComputeIfAbsent(
                ExploreSwitch.class,
                key -> {
                    ExploreSwitch made = new ExploreSwitch(outermost);
                    // JUnit calls no callback after a class whose methods alone have the annotations.
                    store.put(StoredResource.class, new StoredResource(() -> made.exploreAfter(outermost)));
                    return made;
                },
                ExploreSwitch.class));
    }

    /** Takes note of a test that has just ended. */
    synchronized void add(ExtensionContext test) {
        List<ClusterDeclaration<?>> declarations = TestWorlds.declarations(test);
        if (declarations.isEmpty() || choosesItsFaults(test.getRequiredTestMethod())) {
            return;
        }
        try {
            candidates.put(
                    test.getUniqueId(),
                    new Candidate(
                            test,
                            JunitExplorations.spec(test, DEFAULTS, 1),
                            new FreshRuns(declarations, test),
                            obstacle(test, declarations)));
        } catch (IllegalArgumentException misuse) {
            throw new ExtensionConfigurationException(
                    ConfigurationParameters.EXPLORE + ": " + misuse.getMessage(), misuse);
        }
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
        boolean canInject = declarations.stream()
                .flatMap(declaration -> declaration.runningCluster().stream())
                .allMatch(cluster ->
                        ClusterParts.of(cluster).engine().capabilities().contains(NodeCapability.REQUEST_FAULTS));
        return canInject
                ? Optional.empty()
                : Optional.of(
                        "the engine of its cluster has no faults on requests (expected: the engine embedded, or real servers that the testkit starts)");
    }

    /**
     * Explores the tests, if this class is the outermost class.
     *
     * @throws AssertionError with the first find; the other finds are suppressed exceptions
     */
    synchronized void exploreAfter(ExtensionContext ended) {
        if (!ended.getUniqueId().equals(outermost.getUniqueId())) {
            return;
        }
        List<Candidate> all = List.copyOf(candidates.values());
        candidates.clear();
        if (!all.isEmpty()) {
            emptyStaticFields();
        }
        List<AssertionError> finds = new ArrayList<>();
        for (Candidate candidate : all) {
            Explored explored = candidate
                    .obstacle()
                    .map(reason -> Explored.notAtAll(candidate.spec(), reason))
                    .orElseGet(() -> explore(candidate, finds));
            JunitExplorations.publish(explored, candidate.test(), outermost);
        }
        if (!finds.isEmpty()) {
            finds.stream().skip(1).forEach(finds.get(0)::addSuppressed);
            throw finds.get(0);
        }
    }

    /** The nested runs fill these fields again. */
    private void emptyStaticFields() {
        for (ClusterDeclaration<?> declaration : TestWorlds.declarations(outermost)) {
            ClusterFields marked = new ClusterFields(declaration.system());
            marked.ofClass(outermost.getRequiredTestClass()).forEach(field -> marked.clear(field, null));
        }
    }

    private Explored explore(Candidate candidate, List<AssertionError> finds) {
        List<NestedRun> runs = new ArrayList<>();
        Optional<Explored> explored = Exploration.run(candidate.spec(), (run, seed) -> {
            candidate.fresh().replaceClustersOfOwner(seed);
            runs.add(NestedRun.execute(run, candidate.test(), seed));
            return CompletableFuture.completedFuture(true);
        });
        candidate.fresh().replaceClustersOfOwner(0);
        for (NestedRun run : runs) {
            run.find().ifPresent(find -> {
                find.addSuppressed(
                        new Note("The exploration of " + candidate.spec().test() + " has found this failure."));
                finds.add(find);
            });
        }
        return explored.orElseGet(() ->
                Explored.notAtAll(candidate.spec(), runs.get(runs.size() - 1).obstacle()));
    }
}
