package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.internal.explore.run.kept.KeptContext;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ModifierSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/** Takes the static {@code @Container} fields away from the extension of Testcontainers, which would stop them with their class. */
final class ClassContainers {

    private static final String EXTENSION = "org.testcontainers.junit.jupiter.TestcontainersExtension";

    private ClassContainers() {}

    /** Lets the containers of a class run as long as a context. A second start or stop of a container does nothing. */
    static void keep(ExtensionContext ofClass, KeptContext kept) {
        ReflectionSupport.tryToLoadClass(EXTENSION).ifSuccess(extension -> {
            Store store = ofClass.getStore(ExtensionContext.Namespace.create(extension));
            ReflectionSupport.findFields(
                            ofClass.getRequiredTestClass(), ModifierSupport::isStatic, HierarchyTraversalMode.TOP_DOWN)
                    .stream()
                    .flatMap(field -> Stream.ofNullable(
                            store.remove(field.getDeclaringClass().getName() + "." + field.getName())))
                    .forEach(resource -> kept.closeLater(() -> ReflectionSupport.invokeMethod(
                            ReflectionSupport.findMethod(resource.getClass(), "close")
                                    .orElseThrow(),
                            resource)));
        });
    }
}
