package io.embeddedcluster.internal.junit;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Checks what the constructor and the fields of a new test instance may receive. JUnit before 5.12 does not say for which test it creates
 * an instance, so the instance could only receive the cluster of the class. This class refuses tests that have their own cluster, because
 * they would use the wrong one.
 */
final class NewInstances {

    static final String GIVEN_THE_CLASSES = "a new instance was given the cluster of its class";

    private NewInstances() {}

    /**
     * Checks that the cluster for a new instance is known.
     *
     * @throws ExtensionConfigurationException if each test has its own cluster, and JUnit does not say for which test the instance is
     */
    static void requireKnownCluster(SystemExtension extension, ClusterSystem<?, ?> system, ExtensionContext context) {
        if (context.getTestMethod().isPresent() || isForAllTests(context)) {
            return;
        }
        boolean isOfTests = ClusterDeclaration.find(system, context)
                .map(ClusterDeclaration::isPerMethod)
                .orElseGet(() -> isExtensionOfMethods(extension, context));
        if (isOfTests) {
            throw tooOld(context);
        }
        ClusterDeclaration.store(system, context).put(GIVEN_THE_CLASSES, true);
    }

    /** Looks for methods with an annotation that names the extension, because such an annotation declares a cluster. */
    private static boolean isExtensionOfMethods(SystemExtension extension, ExtensionContext context) {
        return !ReflectionSupport.findMethods(
                        context.getRequiredTestClass(),
                        method -> AnnotationSupport.findRepeatableAnnotations(method, ExtendWith.class).stream()
                                .anyMatch(extensions ->
                                        List.of(extensions.value()).contains(extension.getClass())),
                        HierarchyTraversalMode.TOP_DOWN)
                .isEmpty();
    }

    /** If one instance serves all tests of a class, the cluster of the class is the right one. */
    private static boolean isForAllTests(ExtensionContext context) {
        return context.getTestInstanceLifecycle().equals(Optional.of(Lifecycle.PER_CLASS));
    }

    /**
     * Checks that a test and its instance use the same cluster.
     *
     * @throws ExtensionConfigurationException if the test has its own cluster, but its instance has received that of the class
     */
    static void requireSameCluster(ClusterSystem<?, ?> system, ExtensionContext context) {
        if (ClusterDeclaration.require(system, context).isOfMethod()
                && ClusterDeclaration.store(system, context).get(GIVEN_THE_CLASSES) != null) {
            throw tooOld(context);
        }
    }

    private static ExtensionConfigurationException tooOld(ExtensionContext context) {
        return new ExtensionConfigurationException(context.getDisplayName()
                + ": JUnit before 5.12 does not say for which test it creates an instance, so constructors and fields"
                + " cannot receive the cluster of a single test (expected: JUnit 5.12 or newer, or parameters of the test method and"
                + " of @BeforeEach and @AfterEach methods)");
    }
}
