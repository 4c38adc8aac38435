package io.embeddedcluster.internal.junit;

import io.embeddedcluster.history.History;
import io.embeddedcluster.internal.bridge.JunitExplorer;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.fault.UnfiredFaults;
import io.embeddedcluster.internal.junit.cluster.FaultCleanup;
import io.embeddedcluster.world.RunningCluster;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Starts the cluster of a test before the test, and removes the faults of the test after it. */
abstract class ClusterLifecycle extends FailureReports
        implements BeforeEachCallback, AfterEachCallback, AfterAllCallback {

    private static final String FAULTS_OF_CLASS = "faults of the class";

    final ClusterSystem<?, ?> system;

    ClusterLifecycle(ClusterSystem<?, ?> system) {
        this.system = system;
    }

    /** {@return whether this extension, and not another one of the same system, handles the cluster of this test or class} */
    protected boolean isInCharge(ExtensionContext context) {
        return true;
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        JunitExplorer.get().testBegins(context);
        if (!isInCharge(context)) {
            return;
        }

        List<? extends ClusterSystem<?, ?>> clusters = system.eachCluster(context);
        clusters.forEach(own -> NewInstances.requireSameCluster(own, context));
        ParallelTests.awaitTurn(context);
        clusters.forEach(own -> useCluster(own, context));
        JunitExplorer.get().clusterRuns(context);
    }

    /** Does nothing if the test uses the cluster already. */
    private static void useCluster(ClusterSystem<?, ?> system, ExtensionContext context) {
        Store store = ClusterDeclaration.store(system, context);
        FaultCleanup faults = ClusterDeclaration.require(system, context).faults();
        FaultCleanup before = store.get(FaultCleanup.class, FaultCleanup.class);
        if (faults != before) {
            faults.testBegins();
            store.put(FaultCleanup.class, faults);
            ClusterDeclaration.store(system, ClusterDeclaration.outermostClass(context))
                    .put(FAULTS_OF_CLASS, faults);
            markBeginning(system, context);
            FilledFields.followCluster(system, context);
        }
    }

    /** Remembers when a test begins, so that its failure does not show the findings of earlier tests. */
    private static void markBeginning(ClusterSystem<?, ?> system, ExtensionContext test) {
        ClusterDeclaration.find(system, test)
                .flatMap(ClusterDeclaration::runningCluster)
                .map(cluster -> ClusterParts.of(cluster).engine().journal().nowMicros())
                .ifPresent(micros -> ClusterDeclaration.store(system, test).put(History.class, micros));
    }

    /** If Spring's extension runs after this one, it may replace the cluster after {@link #beforeEach}. */
    private void followCluster(ExtensionContext context) {
        if (isInCharge(context) && system.otherOwner(context).isPresent()) {
            useCluster(system, context);
        }
    }

    @Override
    public void interceptBeforeEachMethod(
            Invocation<Void> method, ReflectiveInvocationContext<Method> which, ExtensionContext context)
            throws Throwable {
        followCluster(context);
        JunitExplorer.get().beforeEachBegins(context);
        method.proceed();
    }

    @Override
    public void interceptTestMethod(
            Invocation<Void> test, ReflectiveInvocationContext<Method> which, ExtensionContext context)
            throws Throwable {
        runTest(test, context);
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> test, ReflectiveInvocationContext<Method> which, ExtensionContext context)
            throws Throwable {
        runTest(test, context);
    }

    private void runTest(Invocation<Void> test, ExtensionContext context) throws Throwable {
        followCluster(context);
        JunitExplorer.get().proceedDeclared(test, context);
    }

    @Override
    public <T> T interceptTestFactoryMethod(
            Invocation<T> factory, ReflectiveInvocationContext<Method> which, ExtensionContext context)
            throws Throwable {
        followCluster(context);
        return super.interceptTestFactoryMethod(factory, which, context);
    }

    /** Removes the faults before JUnit's store closes the clients of the test. Otherwise a client could wait because of a fault. */
    @Override
    public void afterEach(ExtensionContext context) {
        try {
            endTest(context);
        } finally {
            requireNoNewDefect(context);
        }
    }

    /** A cluster can outlive its test, and Spring swallows the exception with which a cluster closes. */
    private void requireNoNewDefect(ExtensionContext context) {
        Stream.concat(runningClusters(context), TestWorlds.links(context).stream())
                .forEach(cluster -> ClusterParts.of(cluster).requireNoNewDefect());
    }

    private Stream<RunningCluster> runningClusters(ExtensionContext context) {
        return ClusterDeclaration.findAll(system, context).stream()
                .flatMap(declaration -> declaration.runningCluster().stream());
    }

    /** {@return the objects under this key for all clusters of the system, which the store then forgets} */
    private List<FaultCleanup> takeCleanups(Object key, ExtensionContext context) {
        return system.eachCluster(context).stream()
                .flatMap(own ->
                        Stream.ofNullable(ClusterDeclaration.store(own, context).remove(key, FaultCleanup.class)))
                .toList();
    }

    private void endTest(ExtensionContext context) {
        List<FaultCleanup> cleanups = takeCleanups(FaultCleanup.class, context);
        if (!cleanups.isEmpty()) {
            List<String> unfired = new ArrayList<>();
            cleanups.forEach(faults -> unfired.addAll(faults.takeUnfired()));
            List<RunningCluster> links = TestWorlds.links(context);
            unfired.addAll(ClusterParts.takeUnfired(links));
            cleanups.forEach(faults -> faults.testEnds(ordersItsMethods(context)));
            links.forEach(link -> link.faults().heal());
            failFor(unfired, context);
        }
        runningClusters(context)
                .forEach(cluster -> ClusterParts.of(cluster)
                        .engine()
                        .effects()
                        .unusedChecks()
                        .requireNoneOfThisThread());
        JunitExplorer.get().declaredTestEnds(context);
    }

    /** The faults of a {@code @BeforeAll} method have all tests of the class to fire, also the nested tests. */
    @Override
    public void afterAll(ExtensionContext context) {
        List<String> unfired = takeCleanups(FAULTS_OF_CLASS, context).stream()
                .flatMap(faults -> faults.takeUnfiredOfClass().stream())
                .toList();
        JunitExplorer.get().declaredClassEnds(context);
        failFor(unfired, context);
    }

    /** A test that has failed or was aborted keeps its own result. */
    private static void failFor(List<String> unfired, ExtensionContext context) {
        if (context.getExecutionException().isEmpty()) {
            UnfiredFaults.failure(unfired).ifPresent(failure -> {
                throw failure;
            });
        }
    }

    /** The tests of such a class can be the steps of one story, in which one step kills a node and a later step starts it. */
    static boolean ordersItsMethods(ExtensionContext context) {
        return context.getTestClass().isPresent()
                && (AnnotationSupport.findAnnotation(context.getTestClass(), TestMethodOrder.class)
                                .filter(order -> order.value() != MethodOrderer.Random.class)
                                .isPresent()
                        || context.getParent()
                                .filter(ClusterLifecycle::ordersItsMethods)
                                .isPresent());
    }
}
