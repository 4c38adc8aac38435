package io.embeddedcluster.dropin.internal.docker;

import io.embeddedcluster.dropin.internal.image.ImageName;
import io.embeddedcluster.dropin.internal.served.Settings;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.WaitAllStrategy;

/** The containers in the fields of a test, of its class, and of the classes around it. */
public record ContainerFields(ExtensionContext context) {
    // Reference drop-in#what-you-can-ignore: `waits` | Without Docker, the testkit skips the wait strategies of all
    // containers in fields with `@Container`
    /** The name under which the user ignores the waits of served containers. */
    static final String WAITS = "waits";

    private static final String ANNOTATIONS = "org.testcontainers.junit.jupiter.";

    /** An empty container has no log and no server for which a test could wait. */
    public void dropIgnoredWaits() {
        if (Settings.ignored().isEmpty() || RealDocker.find().isPresent()) {
            return;
        }
        for (Field field : managed()) {
            read(field)
                    .filter(container -> Settings.ignores(WAITS)
                            || ImageName.parse(container.getDockerImageName()).isAmong(Settings.ignored()))
                    .ifPresent(container -> container.waitingFor(new WaitAllStrategy()));
        }
    }

    List<Class<?>> classes() {
        return Stream.<Class<?>>iterate(
                        context.getRequiredTestClass(),
                        Objects::nonNull,
                        type -> Modifier.isStatic(type.getModifiers()) ? null : type.getEnclosingClass())
                .toList();
    }

    List<Field> all() {
        return classes().stream()
                .flatMap(type -> ReflectionSupport.findFields(
                        type,
                        field -> GenericContainer.class.isAssignableFrom(field.getType()),
                        HierarchyTraversalMode.TOP_DOWN)
                        .stream())
                .toList();
    }

    /** {@return the fields whose containers the extension of Testcontainers will start for this class or this test} */
    List<Field> managed() {
        return all().stream()
                .filter(field -> annotation(field, "Container").isPresent()
                        && Modifier.isStatic(field.getModifiers())
                                == context.getTestMethod().isEmpty())
                .toList();
    }

    /** The first access to a static field can start a container. */
    Optional<GenericContainer<?>> read(Field field) {
        Optional<Object> owner = context.getTestInstances().stream()
                .flatMap(all -> all.getAllInstances().stream())
                .filter(field.getDeclaringClass()::isInstance)
                .findFirst();
        try {
            field.setAccessible(true);
            return Modifier.isStatic(field.getModifiers()) || owner.isPresent()
                    ? Optional.ofNullable((GenericContainer<?>) field.get(owner.orElse(null)))
                    : Optional.empty();
        } catch (IllegalAccessException e) {
            throw new LinkageError("cannot read " + field, e);
        }
    }

    static Optional<? extends Annotation> annotation(AnnotatedElement place, String name) {
        return ReflectionSupport.tryToLoadClass(ANNOTATIONS + name)
                .toOptional()
                .flatMap(type -> AnnotationSupport.findAnnotation(place, type.asSubclass(Annotation.class)));
    }
}
