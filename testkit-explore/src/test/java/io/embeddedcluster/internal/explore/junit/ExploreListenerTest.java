package io.embeddedcluster.internal.explore.junit;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.embeddedcluster.internal.bridge.Bridge;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class ExploreListenerTest {

    /** A project whose tests use another engine still loads the listener, because the launcher finds it as a service. */
    @Test
    void listenerNeedsNoJupiter() throws IOException, ReflectiveOperationException {
        TestPlan plan = LauncherFactory.create()
                .discover(LauncherDiscoveryRequestBuilder.request().build());
        URL[] modules = Stream.of(ExploreListener.class, Bridge.class)
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                .toArray(URL[]::new);
        try (URLClassLoader withoutJupiter = new URLClassLoader(modules, new OnlyJunitPlatform())) {
            TestExecutionListener listener = withoutJupiter
                    .loadClass(ExploreListener.class.getName())
                    .asSubclass(TestExecutionListener.class)
                    .getConstructor()
                    .newInstance();

            assertThatCode(() -> {
                        listener.testPlanExecutionStarted(plan);
                        listener.testPlanExecutionFinished(plan);
                    })
                    .doesNotThrowAnyException();
        }
    }

    private static final class OnlyJunitPlatform extends ClassLoader {
        OnlyJunitPlatform() {
            super(ClassLoader.getPlatformClassLoader());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            return name.startsWith("org.junit.platform.") ? Class.forName(name) : super.findClass(name);
        }
    }
}
