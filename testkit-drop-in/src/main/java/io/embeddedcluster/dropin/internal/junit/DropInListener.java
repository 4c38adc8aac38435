package io.embeddedcluster.dropin.internal.junit;

import io.embeddedcluster.dropin.internal.docker.DropInStrategy;
import io.embeddedcluster.dropin.internal.served.Served;
import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.internal.junit.platform.AutoDetection;
import java.util.Optional;
import java.util.function.Function;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/** Switches this module on before JUnit loads a test class. JUnit's launcher loads this class as a service. */
public final class DropInListener implements TestExecutionListener {
    private static final String FACTORY = "org.testcontainers.DockerClientFactory";

    /** Called by JUnit's launcher. */
    public DropInListener() {
        install();
    }

    static void install() {
        if (hasTestcontainers() && Settings.isOn()) {
            DropInStrategy.install();
        }
    }

    static boolean hasTestcontainers() {
        return Settings.has(FACTORY) && DropInStrategy.fitsRelease();
    }

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        if (Settings.isOn() && Settings.has(FACTORY) && !hasTestcontainers()) {
            Served.announce(
                    "all containers need Docker, because this release of Testcontainers is too old (expected: 1.15 or newer).");
        }
        Function<String, Optional<String>> parameters = AutoDetection.parametersOf(plan);
        if (Settings.isOn()
                && Settings.has("org.junit.jupiter.api.extension.Extension")
                && !AutoDetection.wouldEnableOthers(parameters)) {
            AutoDetection.enable(parameters);
        }
    }
}
