package io.embeddedcluster.internal.junit.platform;

import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Function;
import org.junit.jupiter.api.extension.Extension;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.launcher.TestPlan;

/** Lets JUnit register the extensions of the testkit for tests that do not name them. */
public final class AutoDetection {
    private static final String ENABLED = "junit.jupiter.extensions.autodetection.enabled";

    /** JUnit has this parameter since 5.12. An older JUnit registers the extensions of all libraries. */
    private static final String INCLUDE = "junit.jupiter.extensions.autodetection.include";

    private static final String OF_TESTKIT = "io.embeddedcluster.";

    /** Before JUnit 5.5, the extensions cannot load, and would end the whole build. */
    private static final boolean FITS_JUNIT =
            AutoDetection.class.getResource("/org/junit/jupiter/api/extension/InvocationInterceptor.class") != null;

    private AutoDetection() {}

    /**
     * Sets the parameters as system properties, before JUnit executes its first test.
     *
     * @param given returns a configuration parameter
     */
    public static void enable(Function<String, Optional<String>> given) {
        if (FITS_JUNIT) {
            parameters(given).forEach(System::setProperty);
        }
    }

    /** {@return the configuration parameters of a test plan} Surefire 2 brings a launcher whose plans lack them. */
    public static Function<String, Optional<String>> parametersOf(TestPlan plan) {
        try {
            return plan.getConfigurationParameters()::get;
        } catch (NoSuchMethodError isOld) {
            return PlatformFile::setting;
        }
    }

    /** {@return the configuration parameters that must differ from the given parameters} */
    public static Map<String, String> parameters(Function<String, Optional<String>> given) {
        if (given.apply(ENABLED).filter(Boolean::parseBoolean).isEmpty()) {
            return Map.of(ENABLED, "true", INCLUDE, OF_TESTKIT + "*");
        }
        return given.apply(INCLUDE)
                .filter(patterns -> !patterns.contains(OF_TESTKIT))
                .map(patterns -> Map.of(INCLUDE, patterns + "," + OF_TESTKIT + "*"))
                .orElse(Map.of());
    }

    /** {@return whether {@link #enable} would also register an extension of another library} */
    public static boolean wouldEnableOthers(Function<String, Optional<String>> given) {
        boolean hasFilter = ReflectionSupport.tryToLoadClass(
                        "org.junit.jupiter.api.extension.TestInstantiationAwareExtension")
                .toOptional()
                .isPresent();
        return FITS_JUNIT
                && !hasFilter
                && given.apply(ENABLED).filter(Boolean::parseBoolean).isEmpty()
                && ServiceLoader.load(Extension.class).stream()
                        .anyMatch(extension -> !extension.type().getName().startsWith(OF_TESTKIT));
    }
}
