package io.embeddedcluster.internal.junit;

import io.embeddedcluster.history.History;
import io.embeddedcluster.internal.engine.ClusterHandle;
import io.embeddedcluster.internal.journal.EventJournal;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/**
 * Adds the state of the cluster to the exception of a failed test. JUnit passes exceptions of test and lifecycle methods to handlers. It
 * does not pass those of constructors, of {@code @TestFactory} methods and of dynamic tests, so this class intercepts these calls.
 */
abstract class FailureReports
        implements TestExecutionExceptionHandler, LifecycleMethodExecutionExceptionHandler, InvocationInterceptor {

    final ClusterSystem<?, ?> system;

    FailureReports(ClusterSystem<?, ?> system) {
        this.system = system;
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw withCluster(context, failure);
    }

    @Override
    public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw withCluster(context, failure);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw withCluster(context, failure);
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw withCluster(context, failure);
    }

    @Override
    public void handleAfterAllMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw withCluster(context, failure);
    }

    @Override
    public <T> T interceptTestClassConstructor(
            Invocation<T> constructor, ReflectiveInvocationContext<Constructor<T>> which, ExtensionContext context)
            throws Throwable {
        return watch(constructor, context);
    }

    @Override
    public <T> T interceptTestFactoryMethod(
            Invocation<T> factory, ReflectiveInvocationContext<Method> which, ExtensionContext context)
            throws Throwable {
        return watch(factory, context);
    }

    @Override
    public void interceptDynamicTest(
            Invocation<Void> test, DynamicTestInvocationContext which, ExtensionContext context) throws Throwable {
        ExtensionContext factory = context;
        while (factory.getTestMethod().isEmpty()) {
            factory = factory.getParent().orElseThrow();
        }
        watch(test, factory);
    }

    private <T> T watch(Invocation<T> invocation, ExtensionContext context) throws Throwable {
        try {
            return invocation.proceed();
        } catch (Throwable failure) {
            throw withCluster(context, failure);
        }
    }

    private Throwable withCluster(ExtensionContext context, Throwable failure) {
        return withCluster(system, context, failure);
    }

    /** Remembers when a test begins, so that its failure does not show the findings of earlier tests. */
    final void markBeginning(ExtensionContext test) {
        ClusterDeclaration.find(system, test)
                .flatMap(ClusterDeclaration::runningCluster)
                .map(cluster -> EventJournal.microsOf(cluster.journal()))
                .ifPresent(micros -> ClusterDeclaration.store(system, test).put(History.class, micros));
    }

    private static <C extends ClusterHandle> Throwable withCluster(
            ClusterSystem<?, C> system, ExtensionContext context, Throwable failure) {
        Long sinceMicros = ClusterDeclaration.store(system, context).get(History.class, Long.class);
        return ClusterDeclaration.find(system, context)
                .flatMap(ClusterDeclaration::runningCluster)
                .map(cluster -> ClusterAtFailure.attachTo(
                        failure, system, cluster, context, sinceMicros == null ? 0 : sinceMicros))
                .orElse(failure);
    }
}
