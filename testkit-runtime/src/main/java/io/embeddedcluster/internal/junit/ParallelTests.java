package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.fault.TestTurn;
import io.embeddedcluster.internal.junit.cluster.StoredCluster;
import io.embeddedcluster.internal.source.FaultCalls;
import io.embeddedcluster.world.RunningCluster;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.InvocationInterceptor.Invocation;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/** Keeps the faults of a test away from the tests that JUnit runs beside it. Threading: any thread. */
public final class ParallelTests {
    private static final Namespace NAMESPACE = Namespace.create(ParallelTests.class);

    private ParallelTests() {}

    /** Notes that the tests of a class can use servers that no annotation declares. */
    public static void mayUseUndeclaredServers(ExtensionContext testClass) {
        testClass.getStore(NAMESPACE).put(TestTurn.UNDECLARED_SERVERS, true);
    }

    /** Starts the clusters of a test, and waits until the test may use them. Does nothing for a class, or if the test has its turn already. */
    public static void awaitTurn(ExtensionContext test) {
        Store store = test.getStore(NAMESPACE);
        if (test.getTestMethod().isEmpty() || TestAnnotations.isAlone(test) || store.get(TestTurn.class) != null) {
            return;
        }
        List<RunningCluster> clusters = TestWorlds.declarations(test).stream()
                .<RunningCluster>map(ClusterDeclaration::cluster)
                .toList();
        store.put(TestTurn.class, new StoredResource(take(test, clusters)));
    }

    /**
     * Runs a {@code @BeforeAll} or {@code @AfterAll} method when its class may use the clusters that it shares with other classes. The faults of
     * such a method stay until the end of the class, and so does its turn.
     */
    public static void runInTurn(Invocation<Void> method, ExtensionContext testClass) throws Throwable {
        if (TestAnnotations.isAlone(testClass)) {
            method.proceed();
            return;
        }
        List<StoredCluster<?>> shared = TestWorlds.declarations(testClass).stream()
                .flatMap(declaration -> declaration.runningAtOwner().stream())
                .toList();
        TestTurn turn = take(
                testClass,
                shared.stream().<RunningCluster>map(StoredCluster::cluster).toList());
        try {
            method.proceed();
        } finally {
            if (turn.mustBeAlone()) {
                Store store = ClusterDeclaration.outermostClass(testClass).getStore(NAMESPACE);
                // JUnit closes the newest entry first.
                store.put(new Object(), new StoredResource(turn));
                shared.forEach(stored -> store.put(new Object(), new StoredResource(stored.nodes()::recover)));
            } else {
                turn.close();
            }
        }
    }

    private static TestTurn take(ExtensionContext context, List<RunningCluster> clusters) {
        List<Object> used = new ArrayList<>();
        clusters.forEach(cluster -> used.add(ClusterParts.of(cluster).engine()));
        if (context.getStore(NAMESPACE).get(TestTurn.UNDECLARED_SERVERS) != null) {
            used.add(TestTurn.UNDECLARED_SERVERS);
        }
        TestTurn.User user = new TestTurn.User(
                context.getRoot(),
                ClusterDeclaration.outermostClass(context),
                context.getTestMethod().isEmpty());
        return TestTurn.take(user, used, () -> canInject(context));
    }

    private static boolean canInject(ExtensionContext test) {
        return TestAnnotations.placesAround(test)
                .anyMatch(place -> place instanceof Class<?> type && FaultCalls.existIn(type));
    }

    /** {@return whether a class must not share a cluster with the classes that run beside it} */
    static boolean needsClusterAlone(ExtensionContext testClass) {
        return !TestAnnotations.isAlone(testClass) && canInjectAnywhere(testClass.getRequiredTestClass());
    }

    private static boolean canInjectAnywhere(Class<?> type) {
        return FaultCalls.existIn(type)
                || ReflectionSupport.findNestedClasses(
                                type, inner -> AnnotationSupport.isAnnotated(inner, Nested.class))
                        .stream()
                        .filter(inner -> !inner.isAssignableFrom(type))
                        .anyMatch(ParallelTests::canInjectAnywhere);
    }
}
