package io.embeddedcluster.dropin.internal.docker;

import static io.embeddedcluster.dropin.internal.docker.ContainerFields.annotation;

import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.engine.Causes;
import io.embeddedcluster.internal.junit.StoredResource;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;
import org.testcontainers.containers.GenericContainer;

/**
 * Keeps the meaning of {@code disabledWithoutDocker} and {@code @EnabledIfDockerAvailable}, although Testcontainers now always finds a Docker. Such a
 * class runs without Docker only if it has containers in its fields, and the testkit serves all of them.
 */
public final class SkipWithoutDocker {

    private SkipWithoutDocker() {}

    // Reference drop-in#containers-that-run-in-docker: On a machine without Docker, JUnit usually skips a class with
    // `disabledWithoutDocker` or `@EnabledIfDockerAvailable`. With `testkit-drop-in`, such a class runs if it keeps its
    // containers in fields, and the testkit can replace all of them. Otherwise JUnit still skips the class.
    /** {@return why JUnit must skip a class or a test} */
    public static Optional<String> reason(ExtensionContext context) {
        if (!applies(context)) {
            return Optional.empty();
        }
        ContainerFields fields = new ContainerFields(context);
        if (fields.all().isEmpty()) {
            return Optional.of("there is no Docker, and testkit-drop-in sees no container in the fields of the class");
        }
        // The name of an image asks the Docker API.
        return fields.all().stream()
                .flatMap(field ->
                        refusalOf(() -> fields.read(field).ifPresent(GenericContainer::getDockerImageName)).stream())
                .findFirst()
                .or(() -> refusalOf(() -> startEarly(fields)));
    }

    /** {@return the exception that skips a test instead of a refusal in its own code; otherwise the same failure} */
    public static Throwable insteadOf(Throwable failure, ExtensionContext context) {
        return refusalIn(failure)
                .filter(any -> applies(context))
                .<Throwable>map(reason -> new TestAbortedException(reason, failure))
                .orElse(failure);
    }

    private static boolean applies(ExtensionContext context) {
        return Stream.concat(new ContainerFields(context).classes().stream(), context.getTestMethod().stream())
                        .anyMatch(SkipWithoutDocker::asksForDocker)
                && RealDocker.find().isEmpty();
    }

    /** Only its start shows all of a container. Testcontainers takes a running container over, and repeats a start that has failed for another reason. */
    private static void startEarly(ContainerFields fields) {
        if (Bridge.undeclaredRun().isEmpty()
                && fields.classes().stream()
                        .anyMatch(type -> annotation(type, "Testcontainers").isPresent())) {
            fields.dropIgnoredWaits();
            for (Field field : fields.managed()) {
                fields.read(field)
                        .filter(container -> container.getContainerId() == null)
                        .ifPresent(container -> {
                            fields.context()
                                    .getStore(ExtensionContext.Namespace.create(SkipWithoutDocker.class))
                                    .put(field, new StoredResource(container::stop));
                            container.start();
                        });
            }
        }
    }

    private static boolean asksForDocker(AnnotatedElement place) {
        return annotation(place, "EnabledIfDockerAvailable").isPresent()
                || annotation(place, "Testcontainers")
                        .filter(annotation -> annotation.toString().contains("disabledWithoutDocker=true"))
                        .isPresent();
    }

    private static Optional<String> refusalOf(Runnable attempt) {
        try {
            attempt.run();
            return Optional.empty();
        } catch (RuntimeException | LinkageError failure) {
            return refusalIn(failure);
        }
    }

    private static Optional<String> refusalIn(Throwable failure) {
        return Causes.of(failure)
                .map(cause -> String.valueOf(cause.getMessage()))
                .filter(text -> text.contains(Placement.NO_DOCKER))
                .findFirst();
    }
}
