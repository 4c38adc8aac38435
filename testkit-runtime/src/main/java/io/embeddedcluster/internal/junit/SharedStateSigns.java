package io.embeddedcluster.internal.junit;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

/**
 * Finds the signs that a test template relies on the clusters of its class. Its runs must then share these clusters and their data.
 * Only the test class decides this. A failure never does, because a repeat on shared data could dismiss a real bug.
 *
 * @param declarations of the clusters of the test
 */
public record SharedStateSigns(List<ClusterDeclaration<?>> declarations, ExtensionContext template) {

    /** {@return the first sign, with its remedy; empty if each run can have new clusters} */
    public Optional<String> reason() {
        return new FreshState(declarations, template)
                .sharedState()
                .or(this::ofClassMethod)
                .or(this::ofOrder)
                .or(this::ofStaticField)
                .or(this::ofFixedPorts)
                .or(this::ofOwner);
    }

    /** {@return whether the lifetime of a cluster lets it outlast a run} */
    public boolean haveClusterOfClass() {
        return declarations.stream().anyMatch(declaration -> !declaration.isPerMethod() && !declaration.isOfMethod());
    }

    private Stream<Class<?>> classes() {
        return TestAnnotations.placesAround(template)
                .flatMap(place -> place instanceof Class<?> type ? Stream.of(type) : Stream.empty());
    }

    private Optional<String> ofClassMethod() {
        return classes()
                .flatMap(type -> Stream.of(BeforeAll.class, AfterAll.class)
                        .flatMap(annotation ->
                                AnnotationSupport.findAnnotatedMethods(
                                        type, annotation, HierarchyTraversalMode.TOP_DOWN)
                                        .stream()))
                .filter(method -> Stream.of(method.getParameterTypes()).anyMatch(this::leadsToCluster))
                .map(Method::getName)
                .map(
                        name -> "the method " + name
                                + " uses the cluster or the application of the whole class (expected: @BeforeEach and @AfterEach)")
                .findFirst();
    }

    /** Each bean of an application can use the cluster. */
    private boolean leadsToCluster(Class<?> parameter) {
        return declarations.stream()
                .anyMatch(declaration -> Injector.injects(declaration.system(), parameter)
                        || (declaration.otherOwner().isPresent()
                                && !parameter.getName().startsWith("org.junit.")));
    }

    private Optional<String> ofOrder() {
        return Optional.of("the tests of the class can build on one another (expected: no @TestMethodOrder)")
                .filter(any -> ClusterLifecycle.ordersItsMethods(template));
    }

    private Optional<String> ofStaticField() {
        return classes()
                .flatMap(type -> StaticState.of(type).stream())
                .map(
                        field -> "the static field " + field.getName()
                                + " can carry state from one run to the next (expected: an instance field, or a final constant)")
                .findFirst();
    }

    private Optional<String> ofFixedPorts() {
        return Optional.of("the cluster has fixed ports (expected: random ports)")
                .filter(any ->
                        declarations.stream().anyMatch(each -> each.request().hasFixedPorts()));
    }

    private Optional<String> ofOwner() {
        return declarations
                .get(0)
                .otherOwner()
                .flatMap(
                        owner -> TestAnnotations.isAlone(template)
                                ? classes()
                                        .flatMap(type -> owner.setupOfClass(type).stream())
                                        .findFirst()
                                : Optional.of(
                                        "parallel tests can use the same application context (expected: @Isolated on the class)"));
    }
}
