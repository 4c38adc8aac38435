package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.internal.junit.ClusterOwner;
import io.embeddedcluster.internal.junit.cluster.StoredCluster;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import io.embeddedcluster.spring.internal.bean.ContextCluster;
import io.embeddedcluster.spring.internal.bean.SpringSystem;
import io.embeddedcluster.world.RunningCluster;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.support.AnnotationSupport;
import org.springframework.context.ApplicationContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.jdbc.Sql;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/**
 * Gives the JUnit extension the cluster of a Spring test, which is in the application context.
 *
 * <p>Threading: any thread, several at a time.
 */
abstract class SpringOwner implements ClusterOwner {

    /** A project can have this module without Spring's test support, for example through a shared parent. */
    private static final boolean HAS_SPRING_TEST = SpringOwner.class
                    .getClassLoader()
                    .getResource("org/springframework/test/context/junit/jupiter/SpringExtension.class")
            != null;

    private final String annotation;

    /** @param annotation the full name of the annotation that asks for a cluster */
    SpringOwner(String annotation) {
        this.annotation = annotation;
    }

    /** {@return the system; its class needs Spring and the module of the system, so only a Spring test with this module may load it} */
    abstract SpringSystem<?> system();

    @Override
    public final String annotationName() {
        return annotation;
    }

    @Override
    public final boolean owns(ExtensionContext test) {
        if (!HAS_SPRING_TEST) {
            return false;
        }
        Optional<ExtensionContext> place = Optional.of(test);
        while (place.isPresent()) {
            if (isOfSpring(place.get())) {
                return true;
            }
            place = place.get().getParent();
        }
        return false;
    }

    /**
     * Looks for Spring's extension, because JUnit does not list the extensions that it runs. An extension is named on a class, a method or
     * a field, or is the value of a field.
     */
    private static boolean isOfSpring(ExtensionContext place) {
        Stream<Field> fields = place.getTestClass().stream()
                .flatMap(type -> AnnotationSupport.findAnnotatedFields(type, ExtendWith.class).stream());
        return Stream.concat(place.getElement().stream(), fields)
                        .flatMap(element ->
                                AnnotationSupport.findRepeatableAnnotations(element, ExtendWith.class).stream())
                        .anyMatch(extensions -> List.of(extensions.value()).contains(SpringExtension.class))
                || place.getTestClass().filter(SpringOwner::hasExtensionInField).isPresent();
    }

    private static boolean hasExtensionInField(Class<?> testClass) {
        return AnnotationSupport.findAnnotatedFieldValues(testClass, RegisterExtension.class).stream()
                        .anyMatch(SpringExtension.class::isInstance)
                || AnnotationSupport.findAnnotatedFields(testClass, RegisterExtension.class).stream()
                        .anyMatch(field -> SpringExtension.class.isAssignableFrom(field.getType()));
    }

    /**
     * Starts the application context if it does not run yet.
     *
     * @throws ExtensionConfigurationException if the context has no cluster
     */
    @Override
    public final StoredCluster<?> cluster(ExtensionContext test) {
        ApplicationContext context = SpringExtension.getApplicationContext(test);
        ClusterBeans.find(context, system())
                .orElseThrow(() -> new ExtensionConfigurationException("Spring's application context for "
                        + test.getRequiredTestClass().getName() + " has no cluster (expected: @"
                        + annotation.substring(annotation.lastIndexOf('.') + 1) + " on that class)"))
                .keepApplicationRunning();
        return ClusterBeans.require(context, system());
    }

    @Override
    public final boolean runs(ExtensionContext test) {
        return new TestContextManager(test.getRequiredTestClass())
                .getTestContext()
                .hasApplicationContext();
    }

    @Override
    public final List<RunningCluster> links(ExtensionContext test) {
        return ClusterBeans.world(SpringExtension.getApplicationContext(test)).links();
    }

    @Override
    public final void replace(ExtensionContext test, long seed) {
        if (ContextCluster.mayRun(test.getRequiredTestClass())) {
            ClusterBeans.find(SpringExtension.getApplicationContext(test), system())
                    .orElseThrow()
                    .closeContext(test.getRequiredTestClass());
        }
        WorldCustomizer.useSeedOnce(seed);
    }

    /** Spring has these phases since 6.1. */
    @Override
    public final Optional<String> setupOfClass(Class<?> testClass) {
        return AnnotationSupport.findRepeatableAnnotations(testClass, Sql.class).stream()
                .map(sql -> sql.executionPhase().name())
                .filter(phase -> phase.endsWith("_CLASS"))
                .map(phase -> "@Sql has the phase " + phase + " (expected: a phase of the method)")
                .findFirst();
    }

    @Override
    public final boolean fills(ParameterContext parameter, ExtensionContext test) {
        return new SpringExtension().supportsParameter(parameter, test);
    }
}
