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

        NewInstances.requireSameCluster(system, context);
        ParallelTests.awaitTurn(context);
        useCluster(context);
        JunitExplorer.get().clusterRuns(context);
    }

    /** Does nothing if the test uses the cluster already. */
    private void useCluster(ExtensionContext context) {
        Store store = ClusterDeclaration.store(system, context);
        FaultCleanup faults = ClusterDeclaration.require(system, context).faults();
        FaultCleanup before = store.get(FaultCleanup.class, FaultCleanup.class);
        if (faults != before) {
            faults.testBegins();
            store.put(FaultCleanup.class, faults);
            ClusterDeclaration.store(system, ClusterDeclaration.outermostClass(context))
                    .put(FAULTS_OF_CLASS, faults);
            markBeginning(context);
            FilledFields.followCluster(system, context);
        }
    }

    /** Remembers when a test begins, so that its failure does not show the findings of earlier tests. */
    private void markBeginning(ExtensionContext test) {
        ClusterDeclaration.find(system, test)
                .flatMap(ClusterDeclaration::runningCluster)
                .map(cluster -> ClusterParts.of(cluster).engine().journal().nowMicros())
                .ifPresent(micros -> ClusterDeclaration.store(system, test).put(History.class, micros));
    }

    /** If Spring's extension runs after this one, it may replace the cluster after {@link #beforeEach}. */
    private void followCluster(ExtensionContext context) {
        if (isInCharge(context) && system.otherOwner(context).isPresent()) {
            useCluster(context);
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
        Stream.concat(
                        ClusterDeclaration.find(system, context).flatMap(ClusterDeclaration::runningCluster).stream(),
                        TestWorlds.links(context).stream())
                .forEach(cluster -> ClusterParts.of(cluster).requireNoNewDefect());
    }

    private void endTest(ExtensionContext context) {
        FaultCleanup faults = ClusterDeclaration.store(system, context).remove(FaultCleanup.class, FaultCleanup.class);
        if (faults != null) {
            List<String> unfired = new ArrayList<>(faults.takeUnfired());
            List<RunningCluster> links = TestWorlds.links(context);
            unfired.addAll(ClusterParts.takeUnfired(links));
            faults.testEnds(ordersItsMethods(context));
            links.forEach(link -> link.faults().heal());
            failFor(unfired, context);
        }
        ClusterDeclaration.find(system, context)
                .flatMap(ClusterDeclaration::runningCluster)
                .ifPresent(cluster -> ClusterParts.of(cluster)
                        .engine()
                        .effects()
                        .unusedChecks()
                        .requireNoneOfThisThread());
        JunitExplorer.get().declaredTestEnds(context);
    }

    /** The faults of a {@code @BeforeAll} method have all tests of the class to fire, also the nested tests. */
    @Override
    public void afterAll(ExtensionContext context) {
        FaultCleanup faults = ClusterDeclaration.store(system, context).remove(FAULTS_OF_CLASS, FaultCleanup.class);
        List<String> unfired = faults == null ? List.of() : faults.takeUnfiredOfClass();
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
