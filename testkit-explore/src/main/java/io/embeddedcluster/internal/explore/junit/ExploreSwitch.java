package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.internal.bridge.JunitExplorer;
import io.embeddedcluster.internal.explore.plan.Shard;
import io.embeddedcluster.internal.explore.plan.agenda.SuiteOrder;
import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import io.embeddedcluster.internal.explore.setting.Failures;
import io.embeddedcluster.internal.junit.ClusterDeclaration;
import io.embeddedcluster.internal.junit.ConfigurationParameters;
import io.embeddedcluster.internal.junit.FaultTemplate;
import io.embeddedcluster.internal.junit.StoredResource;
import io.embeddedcluster.internal.junit.TestWorlds;
import io.embeddedcluster.internal.junit.platform.FailedTests;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;

/**
 * Explores ordinary tests if the setting {@code embeddedcluster.explore} is true. Each test first runs as usual. The explorations follow when its
 * outermost class has ended, because each {@link NestedJunit} calls the {@code @BeforeAll} and {@code @AfterAll} methods again. An
 * {@code @ExploreTest} whose runs need a class of their own comes here too.
 *
 * <p>Threading: any thread.
 */
final class ExploreSwitch {

    /** The configuration parameter with which a second JUnit runs a test as an ordinary test. */
    static final String PLAIN = ExploreSwitch.class.getName();

    private static final Namespace NAMESPACE = Namespace.create(ExploreSwitch.class);
    private static final JunitExplorer.Attributes DEFAULTS = new JunitExplorer.Attributes(0, 0, List.of(), List.of());

    private final ExtensionContext outermost;
    private final Deferred deferred;
    private final Map<String, EndedTest> candidates = new LinkedHashMap<>();
    private boolean hasExplored;

    /**
     * The explorations that follow the last test of JUnit.
     *
     * @param first the first test class
     * @param unreported the failures of all explorations that could not become {@link FailedTests}
     */
    private record Deferred(ExtensionContext first, List<EndedTest> tests, List<Throwable> unreported) {
        void run(ExtensionContext root) {
            unreported.addAll(EndedTest.exploreAll(SuiteOrder.of(tests, EndedTest::candidate), root));
            if (demandsJudgedCase(first)) {
                ExploringJvm.get()
                        .switchUse
                        .takeFailure()
                        .map(AssertionError::new)
                        .filter(failure -> !FailedTests.report(List.of(failure), first, "build", root))
                        .ifPresent(unreported::add);
            }
            if (!unreported.isEmpty()) {
                throw FailedTests.together(unreported);
            }
        }
    }

    private ExploreSwitch(ExtensionContext outermost) {
        this.outermost = outermost;
        this.deferred = afterLastTest(outermost);
    }

    // Reference settings#explorations-in-a-build: The setting `embeddedcluster.explore` needs
    // `junit-platform-launcher`, which Surefire and the IDEs add.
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
        return value.equals("true") && !isRepetition(context);
    }

    // Reference settings#tests-that-are-not-explored: To keep a test out of the explorations, annotate it with JUnit's
    // `@DisabledIfSystemProperty(named = "embeddedcluster.explore", matches = "true")`.
    /** One shard may lack a judged case, because {@code merge} sees all of them. */
    private static boolean demandsJudgedCase(ExtensionContext context) {
        return isOn(context)
                && JunitExploration.setting(context, ExplorationSpec.SHARD)
                        .map(Shard::parse)
                        .orElse(Shard.WHOLE)
                        .equals(Shard.WHOLE)
                && JunitExploration.setting(context, ExplorationSpec.FAIL)
                        .map(Failures::parse)
                        .orElse(Failures.DEFAULT)
                        .hasAny();
    }

    /** {@return whether the testkit itself runs this test again} */
    static boolean isRepetition(ExtensionContext context) {
        return NestedJunit.of(context).isPresent()
                || context.getConfigurationParameter(PLAIN).isPresent();
    }

    /** {@return the explorations of the outermost class around a test or class, if it has any} */
    static Optional<ExploreSwitch> existing(ExtensionContext context) {
        return Optional.ofNullable(context.getStore(NAMESPACE).get(ExploreSwitch.class, ExploreSwitch.class));
    }

    /** {@return the explorations of the outermost class around a test} */
    static ExploreSwitch around(ExtensionContext context) {
        ExploringJvm.get().switchUse.noteTest();
        ExtensionContext outermost = ClusterDeclaration.outermostClass(context);
        Store store = outermost.getStore(NAMESPACE);
        return Objects.requireNonNull(store.getOrComputeIfAbsent(
                ExploreSwitch.class,
                key -> {
                    ExploreSwitch made = new ExploreSwitch(outermost);
                    // JUnit calls no callback after a class whose methods alone have the annotations.
                    store.put(StoredResource.class, new StoredResource(() -> made.exploreAfter(outermost)));

                    return made;
                },
                ExploreSwitch.class));
    }

    /** JUnit closes its oldest resource last. So all classes share one resource, which is older than the first application. */
    private static Deferred afterLastTest(ExtensionContext outermost) {
        ExtensionContext root = outermost.getRoot();
        Store store = root.getStore(NAMESPACE);
        return Objects.requireNonNull(store.getOrComputeIfAbsent(
                Deferred.class,
                key -> {
                    Deferred made = new Deferred(outermost, new CopyOnWriteArrayList<>(), new CopyOnWriteArrayList<>());
                    store.put(StoredResource.class, new StoredResource(() -> made.run(root)));
                    return made;
                },
                Deferred.class));
    }

    // Reference settings#explorations-in-a-build: Each test first runs as usual. If it has used a cluster, or a
    // database in a container, the testkit explores it after the last test of its class.
    // Reference settings#explorations-in-a-build: If JUnit runs tests in parallel, the testkit explores them only after
    // the last test has ended. A test with an annotation of the testkit, such as `@EmbeddedCluster`, is the exception:
    // its exploration does not wait for the last test.
    /** Takes note of an ordinary test that has just ended. */
    void add(ExtensionContext test) {
        if (TestWorlds.declarations(test).isEmpty()
                && UsedClusters.of(test).members().isEmpty()) {
            return;
        }
        ExploringJvm.get().switchUse.noteCandidate();
        if (FaultTemplate.runs(test.getRequiredTestMethod())) {
            return;
        }
        try {
            JunitExploration exploration = JunitExploration.of(test, DEFAULTS, 1);
            // With a limit, the finds come after the last class, and some build tools lose a failure of the engine.
            if (exploration.suite().budget().hasLimit() && !FailedTests.arePossible(test)) {
                throw new IllegalArgumentException(
                        "the build could lose a bug report, because the module path hides JUnit's engine (expected: no limit of minutes, or the JVM option"
                                + " --add-opens org.junit.jupiter.engine/org.junit.jupiter.engine.descriptor=org.junit.platform.commons)");
            }
            add(exploration, test, false);
        } catch (IllegalArgumentException misuse) {
            throw new ExtensionConfigurationException(
                    ConfigurationParameters.EXPLORE + ": " + misuse.getMessage(), misuse);
        }
    }

    /** @param ended the ordinary run of the test */
    synchronized void add(JunitExploration exploration, ExtensionContext ended, boolean isDemanded) {
        candidates.put(exploration.test().getUniqueId(), new EndedTest(exploration, ended, isDemanded));
    }

    /** Closes the applications of the tests with undeclared clusters, if this class is the outermost class. */
    synchronized void closeApplicationsAfter(ExtensionContext ended) {
        if (ended.getUniqueId().equals(outermost.getUniqueId())) {
            candidates.values().forEach(EndedTest::classEnds);
        }
    }

    /** Explores the tests, if this class is the outermost class. Some tests follow after the last test instead. */
    synchronized void exploreAfter(ExtensionContext ended) {
        if (!ended.getUniqueId().equals(outermost.getUniqueId())) {
            return;
        }
        closeApplicationsAfter(ended);
        if (!candidates.isEmpty()) {
            TestWorlds.emptyStaticFields(outermost); // The nested runs fill these fields again.
        }
        exploreAll();
    }

    private synchronized void exploreAll() {
        if (hasExplored) {
            return;
        }
        hasExplored = true;
        List<EndedTest> all = List.copyOf(candidates.values());
        candidates.clear();
        all.stream().filter(EndedTest::waitsForLastTest).forEach(deferred.tests()::add);
        List<EndedTest> now =
                all.stream().filter(test -> !test.waitsForLastTest()).toList();
        List<Throwable> unreported = EndedTest.exploreAll(now, outermost);
        if (!unreported.isEmpty()) {
            // Some build tools lose the failure of a class, and others the failure of the engine. So both fail.
            deferred.unreported().addAll(unreported);
            throw FailedTests.together(unreported);
        }
    }
}
