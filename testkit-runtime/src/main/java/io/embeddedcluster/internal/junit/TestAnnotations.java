package io.embeddedcluster.internal.junit;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

/** Finds the annotations of a test. */
public final class TestAnnotations {
    /** The configuration parameter with which JUnit runs tests in parallel. */
    public static final String PARALLEL = "junit.jupiter.execution.parallel.enabled";

    private TestAnnotations() {}

    /** {@return the test, its class and the enclosing classes, which may all have an annotation for the test} */
    public static Stream<AnnotatedElement> placesAround(ExtensionContext test) {
        return Stream.iterate(
                        Optional.of(test),
                        Optional::isPresent,
                        place -> place.get().getParent())
                .flatMap(place -> place.flatMap(ExtensionContext::getElement).stream());
    }

    /** {@return whether the class of a test, or a class around it, has an {@code @AfterAll} method} */
    public static boolean hasAfterAll(ExtensionContext test) {
        return placesAround(test)
                .anyMatch(place -> place instanceof Class<?> type
                        && !AnnotationSupport.findAnnotatedMethods(
                                        type, AfterAll.class, HierarchyTraversalMode.TOP_DOWN)
                                .isEmpty());
    }

    /** {@return whether JUnit executes this test or class beside other tests} */
    static boolean isParallel(ExtensionContext context) {
        return context.getExecutionMode() == ExecutionMode.CONCURRENT && allowsParallelTests(context);
    }

    /** {@return whether the configuration of JUnit lets any tests run beside each other} */
    public static boolean allowsParallelTests(ExtensionContext context) {
        return context.getConfigurationParameter(PARALLEL, Boolean::valueOf).orElse(false);
    }

    /** {@return whether no other test runs beside this test} */
    public static boolean isAlone(ExtensionContext test) {
        return !allowsParallelTests(test)
                || placesAround(test).anyMatch(place -> AnnotationSupport.isAnnotated(place, Isolated.class));
    }

    /**
     * Checks that one annotation makes a method a test, such as {@code @Test} or {@code @ChaosTest}. JUnit runs a method once for each
     * such annotation, but only some of these runs would have the cluster or the faults that the test asks for.
     *
     * @throws ExtensionConfigurationException if it has several
     */
    public static void requireOne(Method method) {
        List<String> names = Arrays.stream(method.getAnnotations())
                .filter(annotation -> AnnotationSupport.isAnnotated(annotation.annotationType(), Testable.class))
                .map(annotation -> "@" + annotation.annotationType().getSimpleName())
                .toList();
        if (names.size() > 1) {
            throw new ExtensionConfigurationException(String.join(" and ", names) + " are on " + method
                    + " (expected: one annotation that makes it a test)");
        }
    }
}
