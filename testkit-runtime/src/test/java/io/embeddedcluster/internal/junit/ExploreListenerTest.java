package io.embeddedcluster.internal.junit;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.embeddedcluster.internal.explore.junit.JunitExplorer;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExploreListenerTest {

    /** A project whose tests use another engine still loads the listener, because the launcher finds it as a service. */
    @Test
    void explorerNeedsNoJupiterAtTheEndsOfAPlan() throws IOException, ReflectiveOperationException {
        URL runtime = JunitExplorer.class.getProtectionDomain().getCodeSource().getLocation();
        try (URLClassLoader onlyRuntime =
                new URLClassLoader(new URL[] {runtime}, ClassLoader.getPlatformClassLoader())) {
            Class<?> explorer = onlyRuntime.loadClass(JunitExplorer.class.getName());
            for (String name : List.of("planBegins", "planEnds")) {
                MethodHandle method = MethodHandles.publicLookup()
                        .findStatic(explorer, name, MethodType.methodType(void.class, boolean.class));

                assertThatCode(() -> method.invokeWithArguments(false)).doesNotThrowAnyException();
            }
        }
    }
}
