package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.internal.explore.run.FailureText;
import io.embeddedcluster.internal.explore.run.Run;
import io.embeddedcluster.internal.fault.RunningClusters;
import io.embeddedcluster.internal.junit.ClusterDeclaration;
import io.embeddedcluster.internal.junit.ConfigurationParameters;
import io.embeddedcluster.internal.junit.FailureFile;
import io.embeddedcluster.internal.junit.FreshState;
import io.embeddedcluster.internal.junit.StoredResource;
import io.embeddedcluster.internal.junit.TestWorlds;
import io.embeddedcluster.internal.junit.platform.AutoDetection;
import io.embeddedcluster.internal.jvm.LoadedAgent;
import io.embeddedcluster.internal.text.Shown;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor.Invocation;
import org.junit.platform.commons.support.ReflectionSupport;

/** One run of an exploration, for which a second JUnit executes one ordinary test with all the setup of its class. Threading: any thread. */
final class NestedJunit {

    /** The configuration parameter with which the extensions of the second JUnit find their run. */
    private static final String KEY = NestedJunit.class.getName();

    private final Run run;
    private final Optional<LoadedAgent> agent;
    private final Runnable beforeTest;
    private final AtomicBoolean isIntercepted = new AtomicBoolean();
    private volatile Optional<Throwable> ofRun = Optional.empty();
    private Optional<Throwable> ofJunit = Optional.empty();

    private NestedJunit(Run run, Optional<LoadedAgent> agent, Runnable beforeTest) {
        this.run = run;
        this.agent = agent;
        this.beforeTest = beforeTest;
    }

    /**
     * Executes the test, and returns when its clusters are closed.
     *
     * @param used as for {@link UndeclaredWorld#execute}
     * @param inherited returns a configuration parameter of the test
     * @param beforeTest runs after the setup of the test
     * @throws ExtensionConfigurationException if the class path lacks JUnit's launcher
     */
    static NestedJunit execute(
            WorkerOrders.Execute order,
            List<RunningClusters.Member> used,
            Optional<LoadedAgent> agent,
            Function<String, Optional<String>> inherited,
            Runnable beforeTest) {
        if (ReflectionSupport.tryToLoadClass("org.junit.platform.launcher.core.LauncherConfig")
                .toOptional()
                .isEmpty()) {
            throw new ExtensionConfigurationException(
                    "the exploration cannot run a test again (expected: junit-platform-launcher on the class path of the tests, in the version of JUnit; Surefire adds it)");
        }
        Run run = order.run();
        WorkerOrders.ExploredTest test = order.test();
        long seed = order.seed();
        NestedJunit nested = new NestedJunit(run, agent, beforeTest);
        String key = Long.toString(ExploringJvm.get().nestedRunCount.incrementAndGet());
        Map<String, String> parameters = new HashMap<>(Map.of(KEY, key, FailureFile.RUN, run.name()));
        if (seed != 0) {
            parameters.put(ConfigurationParameters.WORLD_SEED, Long.toString(seed));
        }
        if (test.undeclared() != UndeclaredWorld.Mode.IGNORED) {
            parameters.putAll(AutoDetection.parameters(inherited));
        }
        ExploringJvm.get().nestedRuns.put(key, nested);
        try {
            nested.ofJunit = UndeclaredWorld.execute(
                    test.undeclared(), used, seed, () -> SecondJunit.execute(test.id(), parameters, inherited));
        } finally {
            ExploringJvm.get().nestedRuns.remove(key);
            run.markOver();
        }
        return nested;
    }

    /** {@return the run to which a test or class belongs} */
    static Optional<NestedJunit> of(ExtensionContext context) {
        return context.getConfigurationParameter(KEY)
                .map(key -> ExploringJvm.get().nestedRuns.get(key));
    }

    /** Closes an application context with the class, so that it does not work beside the next run. */
    static void closeWithClass(ExtensionContext test) {
        FreshState runs = new FreshState(TestWorlds.declarations(test), test);
        ClusterDeclaration.outermostClass(test)
                .getStore(ExtensionContext.Namespace.create(NestedJunit.class))
                .put(new Object(), new StoredResource(() -> runs.replaceClustersOfOwner(0)));
    }

    /** Executes the test method. The extension of each system calls this method, and the first call starts the run. */
    void intercept(Invocation<Void> test, ExtensionContext context) throws Throwable {
        if (isIntercepted.getAndSet(true)) {
            test.proceed();
            return;
        }
        beforeTest.run();
        new JunitTrial(test, context, agent).begin(run);
    }

    /** Takes note of the exception with which the run has ended. */
    void hasEndedWith(Throwable failure) {
        ofRun = Optional.of(failure);
    }

    /** {@return the exception with which this run must end after an {@code @AfterEach} method has failed} */
    Throwable afterFailedCleanup(Throwable failure) {
        return JunitTrial.afterFailedCleanup(run, failure);
    }

    /** {@return the report of the bug that this run has confirmed} */
    Optional<AssertionError> find() {
        return ofRun.filter(failure -> run.outcome().isReported())
                .map(failure ->
                        failure instanceof AssertionError report ? report : new AssertionError(Shown.failure(failure)));
    }

    /** {@return a failure that the run has not judged} */
    Optional<Throwable> otherFailure() {
        return ofJunit.filter(failure -> !run.outcome().isReported());
    }

    /** {@return why this run without faults has ended the exploration} */
    String obstacle() {
        return "the test cannot be repeated from a known state: alone and with new clusters, it "
                + ofRun.map(FailureText::beginning)
                        .or(() -> ofJunit.map(FailureText::beginningOfCause))
                        .map(failure -> "ends with " + failure)
                        .orElse("does not run")
                + " (expected: a test that needs no earlier test, and resets its other state in a @BeforeEach method)";
    }
}
