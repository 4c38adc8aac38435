package io.embeddedcluster.dropin.internal.docker;

import io.embeddedcluster.internal.explore.trial.Causes;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestInstances;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import org.testcontainers.containers.GenericContainer;

/**
 * Keeps the meaning of {@code disabledWithoutDocker} and {@code @EnabledIfDockerAvailable}, although Testcontainers now always finds a Docker. Such a
 * class runs without Docker only if it has containers in its fields, and the testkit serves all of them.
 */
public final class SkipWithoutDocker {
    private static final String ANNOTATIONS = "org.testcontainers.junit.jupiter.";

    private SkipWithoutDocker() {}

    /** {@return why JUnit must skip a class or a test} */
    public static Optional<String> reason(ExtensionContext context) {
        List<Class<?>> classes = Stream.<Class<?>>iterate(
                        context.getRequiredTestClass(),
                        Objects::nonNull,
                        type -> Modifier.isStatic(type.getModifiers()) ? null : type.getEnclosingClass())
                .toList();
        if (Stream.concat(classes.stream(), context.getTestMethod().stream())
                        .noneMatch(SkipWithoutDocker::asksForDocker)
                || RealDocker.find().isPresent()) {
            return Optional.empty();
        }
        List<Field> fields = classes.stream()
                .flatMap(type -> ReflectionSupport.findFields(
                        type,
                        field -> GenericContainer.class.isAssignableFrom(field.getType()),
                        HierarchyTraversalMode.TOP_DOWN)
                        .stream())
                .toList();
        if (fields.isEmpty()) {
            return Optional.of("there is no Docker, and testkit-drop-in sees no container in the fields of the class");
        }
        List<Object> instances =
                context.getTestInstances().map(TestInstances::getAllInstances).orElse(List.of());
        return fields.stream()
                .flatMap(field -> refusal(field, instances).stream())
                .findFirst();
    }

    private static boolean asksForDocker(AnnotatedElement place) {
        return annotation(place, "EnabledIfDockerAvailable").isPresent()
                || annotation(place, "Testcontainers")
                        .filter(annotation -> annotation.toString().contains("disabledWithoutDocker=true"))
                        .isPresent();
    }

    private static Optional<? extends Annotation> annotation(AnnotatedElement place, String name) {
        return ReflectionSupport.tryToLoadClass(ANNOTATIONS + name)
                .toOptional()
                .flatMap(type -> AnnotationSupport.findAnnotation(place, type.asSubclass(Annotation.class)));
    }

    /** The first access to a static field can start a container, and the name of an image asks the Docker API. */
    private static Optional<String> refusal(Field field, List<Object> instances) {
        Optional<Object> owner =
                instances.stream().filter(field.getDeclaringClass()::isInstance).findFirst();
        try {
            if (Modifier.isStatic(field.getModifiers()) || owner.isPresent()) {
                field.setAccessible(true);
                Optional.ofNullable((GenericContainer<?>) field.get(owner.orElse(null)))
                        .ifPresent(GenericContainer::getDockerImageName);
            }
            return Optional.empty();
        } catch (IllegalAccessException | RuntimeException | LinkageError failure) {
            return Causes.of(failure)
                    .map(cause -> String.valueOf(cause.getMessage()))
                    .filter(text -> text.contains(DockerApi.NO_DOCKER))
                    .findFirst();
        }
    }
}
