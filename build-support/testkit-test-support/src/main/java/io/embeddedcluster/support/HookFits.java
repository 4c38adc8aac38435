package io.embeddedcluster.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.catalog.SystemTraffic;
import io.embeddedcluster.internal.explore.run.hook.ClientHooks;
import io.embeddedcluster.internal.explore.run.hook.Hook;
import java.lang.reflect.Constructor;
import java.util.List;

/** Tries hooks on the libraries of a test. */
public final class HookFits {

    private HookFits() {}

    /** {@return the hooks in the clients of a system} It takes the name of the system's {@link SystemTraffic}, which need not be public. */
    public static List<Hook> ofClients(String traffic) throws ReflectiveOperationException {
        Constructor<? extends SystemTraffic> constructor =
                Class.forName(traffic).asSubclass(SystemTraffic.class).getDeclaredConstructor();
        constructor.setAccessible(true);
        return ClientHooks.of(constructor.newInstance().clientCalls());
    }

    /** {@return whether the hook is in a class of Spring} */
    public static boolean isInSpring(Hook hook) {
        return hook.type().startsWith("org.springframework.");
    }

    /** Fails if a hook does not fit, and also if the class path lacks its library. */
    public static void assertAllFit(List<Hook> hooks) {
        ClassLoader classPath = HookFits.class.getClassLoader();
        assertThat(hooks).isNotEmpty();
        assertThat(hooks.stream()
                        .filter(hook -> hook.fit(classPath) != Hook.Fit.FITS)
                        .map(hook -> hook.name() + ": " + hook.fit(classPath)))
                .as("hooks that do not fit the libraries of this build")
                .isEmpty();
    }
}
