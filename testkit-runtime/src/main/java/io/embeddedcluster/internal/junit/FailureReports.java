package io.embeddedcluster.internal.junit;

import io.embeddedcluster.history.History;
import io.embeddedcluster.internal.bridge.JunitExplorer;
import io.embeddedcluster.internal.fault.BeforeCleanup;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.fault.RunningClusters;
import io.embeddedcluster.internal.text.Shown;
import io.embeddedcluster.world.RunningCluster;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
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
        implements TestExecutionExceptionHandler,
                AfterTestExecutionCallback,
                LifecycleMethodExecutionExceptionHandler,
                InvocationInterceptor {

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw withCluster(
                context,
                JunitExplorer.get().finishRun(context, Optional.of(failure)).orElse(failure));
    }

    /** The run of an exploration can fail although its test method has passed. */
    @Override
    public void afterTestExecution(ExtensionContext context) throws Exception {
        Optional<Throwable> failure = JunitExplorer.get()
                .finishRun(context, context.getExecutionException())
                .map(thrown -> withCluster(context, thrown));
        if (failure.isPresent()) {
            if (failure.get() instanceof Error error) {
                throw error;
            }
            throw (Exception) failure.get();
        }
    }

    @Override
    public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw withCluster(context, failure);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        JunitExplorer.get().beforeEachFails();
        throw withCluster(context, failure);
    }

    @Override
    public void interceptAfterEachMethod(
            Invocation<Void> cleanup, ReflectiveInvocationContext<Method> which, ExtensionContext context)
            throws Throwable {
        Stream<RunningCluster> declared = Stream.concat(
                TestWorlds.declarations(context).stream().flatMap(declaration -> declaration.runningCluster().stream()),
                TestWorlds.links(context).stream());
        List<ClusterParts> members = Stream.concat(
                        declared, RunningClusters.all().stream().map(RunningClusters.Member::cluster))
                .map(ClusterParts::of)
                .toList();
        try {
            BeforeCleanup.endFaultsAtMoments(members);
        } finally {
            cleanup.proceed();
        }
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw JunitExplorer.get().afterEachFails(context, failure).orElseGet(() -> withCluster(context, failure));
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

    /** The first extension that sees the failure reports the clusters of all systems. */
    private static Throwable withCluster(ExtensionContext context, Throwable thrown) {
        Throwable failure = isRefusal(thrown) ? Shown.failure(thrown) : thrown;
        List<ClusterAtFailure.Reported<?>> declared = TestWorlds.declarations(context).stream()
                .<ClusterAtFailure.Reported<?>>flatMap(declaration -> shown(declaration).stream())
                .toList();
        List<ClusterAtFailure.Reported<?>> clusters =
                Stream.concat(declared.stream(), undeclared(context, declared)).toList();
        if (clusters.isEmpty()) {
            return failure;
        }
        Long sinceMicros = clusters.get(0)
                .system()
                .map(system -> ClusterDeclaration.store(system, context).get(History.class, Long.class))
                .orElse(null);
        return ClusterAtFailure.attachTo(
                failure, clusters, Optional.of(context), sinceMicros == null ? 0 : sinceMicros);
    }

    /** {@return whether the testkit has refused a call} Its message repeats the arguments. */
    private static boolean isRefusal(Throwable failure) {
        return (failure instanceof IllegalArgumentException || failure.getClass() == IllegalStateException.class)
                && Stream.of(failure.getStackTrace())
                        .limit(1)
                        .anyMatch(frame -> frame.getClassName().startsWith("io.embeddedcluster."));
    }

    private static Stream<ClusterAtFailure.Reported<?>> undeclared(
            ExtensionContext context, List<ClusterAtFailure.Reported<?>> declared) {
        return TestWorlds.undeclared(context).stream()
                .flatMap(world -> world.clusters().stream().skip(declared.size()))
                .map(cluster -> new ClusterAtFailure.Reported<>(Optional.empty(), cluster));
    }

    private static <C extends RunningCluster> Optional<ClusterAtFailure.Reported<C>> shown(
            ClusterDeclaration<C> declaration) {
        return declaration
                .runningCluster()
                .map(cluster -> new ClusterAtFailure.Reported<>(Optional.of(declaration.system()), cluster));
    }
}
