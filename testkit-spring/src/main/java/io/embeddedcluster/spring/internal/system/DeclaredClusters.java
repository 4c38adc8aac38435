package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.internal.junit.ClusterDefaults;
import io.embeddedcluster.internal.junit.ClusterOwner;
import io.embeddedcluster.internal.junit.ClusterSystem;
import io.embeddedcluster.internal.junit.InheritedAnnotation;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import io.embeddedcluster.spring.internal.bean.SpringSystem;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.RunningCluster;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.springframework.test.context.ContextCustomizer;

/**
 * Gives the application context of a test class the clusters that annotations on the class or on an enclosing class describe. It looks only for the
 * systems whose modules the project has.
 */
final class DeclaredClusters {

    private DeclaredClusters() {}

    // Reference spring#setup: a project without Kafka | `testkit-spring` depends on `testkit-junit5`, the module for
    // Kafka. You can exclude this dependency
    static @Nullable ContextCustomizer customizerOf(Class<?> testClass) {
        List<ContextSystem<?>> systems = new ArrayList<>();
        for (ClusterOwner owner : ClusterOwner.ALL) {
            ClusterBeans.firstType(owner.annotationName())
                    .flatMap(annotation -> declared(
                            ClusterSystem.of(annotation.asSubclass(Annotation.class)),
                            ((SpringOwner) owner).system(),
                            testClass))
                    .ifPresent(systems::add);
        }
        return systems.isEmpty() ? null : new WorldCustomizer(systems);
    }

    @SuppressWarnings("unchecked") // An owner names the annotation and the beans of the same system.
    private static <A extends Annotation, C extends RunningCluster> Optional<ContextSystem<?>> declared(
            ClusterSystem<A, C> system, SpringSystem<?> beans, Class<?> testClass) {
        String name = "@" + system.annotation().getSimpleName();
        AnnotationSupport.findAnnotatedMethods(testClass, system.annotation(), HierarchyTraversalMode.TOP_DOWN)
                .forEach(method -> {
                    throw refusal(name + " on " + method, system.annotation());
                });
        beans.requireNoOtherDeclaration(testClass);
        return InheritedAnnotation.find(system.annotation(), places(system.annotation(), testClass))
                .map(found -> {
                    A annotation = found.value();
                    if (system.lifetime(annotation) != Lifetime.CLASS) {
                        throw new ExtensionConfigurationException(
                                found + ": lifetime " + system.lifetime(annotation)
                                        + " in a Spring test, whose cluster lives as long as the application context (expected: no lifetime; @DirtiesContext closes both)");
                    }
                    ClusterDefaults defaults = system.parameters().readFromJvm();
                    return new ContextSystem<>(
                            (SpringSystem<C>) beans,
                            system.spec(annotation, defaults),
                            seed -> system.spec(annotation, defaults.seed() == 0 ? defaults.withSeed(seed) : defaults));
                });
    }

    /** {@return the nearest class with the annotation, which can be the test class itself, and the classes around it} */
    private static List<Class<?>> places(Class<? extends Annotation> annotation, Class<?> testClass) {
        return Stream.<Class<?>>iterate(
                        testClass,
                        Objects::nonNull,
                        place -> AnnotationSupport.isAnnotated(place, Nested.class) ? place.getEnclosingClass() : null)
                .dropWhile(place -> !AnnotationSupport.isAnnotated(place, annotation))
                .toList();
    }

    // Reference spring#setup: a cluster for a single test method | A Spring test must declare its cluster with an
    // annotation on the class. Otherwise the test and the application would get different clusters. So the testkit
    // refuses an annotation on a method. It also refuses `@ClusterTemplate` and `ClusterExtension`
    /** {@return the exception for a declaration that is not on the class} */
    static ExtensionConfigurationException refusal(String other, Class<? extends Annotation> annotation) {
        return new ExtensionConfigurationException(
                other + ": Spring uses one application context, and so one cluster, for all tests of a class"
                        + " (expected: @" + annotation.getSimpleName() + " on the class)");
    }
}
