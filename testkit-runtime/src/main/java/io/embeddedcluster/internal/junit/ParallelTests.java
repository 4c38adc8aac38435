package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.fault.TestTurn;
import io.embeddedcluster.internal.source.FaultCalls;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/** Keeps the faults of a test away from the tests that JUnit runs beside it. */
final class ParallelTests {

    private static final Namespace NAMESPACE = Namespace.create(ParallelTests.class);

    private ParallelTests() {}

    /** Starts the clusters of a test, and waits until the test may use them. Does nothing for a class, or if the test has its turn already. */
    static void awaitTurn(ExtensionContext test) {
        Store store = test.getStore(NAMESPACE);
        if (test.getTestMethod().isEmpty() || TestAnnotations.isAlone(test) || store.get(TestTurn.class) != null) {
            return;
        }
        List<Engine> clusters = TestWorlds.declarations(test).stream()
                .map(declaration -> ClusterParts.of(declaration.cluster()).engine())
                .toList();
        store.put(TestTurn.class, new StoredResource(TestTurn.take(clusters, () -> canInject(test))));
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
