package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.internal.explore.run.Outcome;
import io.embeddedcluster.internal.explore.run.Run;
import io.embeddedcluster.internal.jvm.LoadedAgent;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/** One run of an exploration as an invocation of a test template. Threading: JUnit can execute it on another thread. */
final class ExplorationInvocation extends WatchedInvocation
        implements BeforeEachCallback, LifecycleMethodExecutionExceptionHandler {

    private final Run run;
    private final Optional<LoadedAgent> agent;
    private final Runnable beforeSetUp;
    private final Runnable beforeTest;

    /**
     * @param beforeSetUp runs on the thread of the invocation, once or twice
     * @param beforeTest runs after the setup of the test
     */
    ExplorationInvocation(Run run, Optional<LoadedAgent> agent, Runnable beforeSetUp, Runnable beforeTest) {
        super(run.name());
        this.run = run;
        this.agent = agent;
        this.beforeSetUp = beforeSetUp;
        this.beforeTest = beforeTest;
    }

    /** {@return the outcome of the run, after JUnit has got the invocation} */
    CompletableFuture<Outcome> outcome(boolean isParallel) {
        return end(isParallel)
                .thenApply(ended -> otherFailure().isPresent() ? run.outcome().withFailedCleanup() : run.outcome());
    }

    /** {@return the report of the bug that this run has confirmed} */
    Optional<Throwable> find() {
        return failure().filter(any -> run.outcome().isReported());
    }

    /** {@return a failure that the run has not judged} */
    Optional<Throwable> otherFailure() {
        return failure().filter(any -> !run.outcome().isReported());
    }

    /** Spring starts its context for the new instance of the test. */
    @Override
    public <T> T interceptTestClassConstructor(
            Invocation<T> constructor, ReflectiveInvocationContext<Constructor<T>> which, ExtensionContext context)
            throws Throwable {
        beforeSetUp.run();
        return constructor.proceed();
    }

    /** The tests of a class can share their instance. */
    @Override
    public void beforeEach(ExtensionContext context) {
        beforeSetUp.run();
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        beforeTest.run();
        new JunitTrial(test, context, agent).begin(run);
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw JunitTrial.afterFailedCleanup(run, failure);
    }
}
