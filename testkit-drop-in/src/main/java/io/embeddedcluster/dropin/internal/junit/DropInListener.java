package io.embeddedcluster.dropin.internal.junit;

import io.embeddedcluster.dropin.internal.docker.DropInStrategy;
import io.embeddedcluster.dropin.internal.served.Served;
import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.dropin.internal.spring.GlobalBroker;
import io.embeddedcluster.internal.junit.platform.AutoDetection;
import java.util.Optional;
import java.util.function.Function;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** Switches this module on before JUnit loads a test class. JUnit's launcher loads this class as a service. */
public final class DropInListener implements TestExecutionListener {
    private static final String FACTORY = "org.testcontainers.DockerClientFactory";

    private Runnable endOfGlobalBroker = () -> {};

    /** Called by JUnit's launcher. */
    public DropInListener() {
        install();
        GlobalBrokerSwitch.hide();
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
        if (GlobalBrokerSwitch.isOn(parameters)) {
            serveGlobalBroker(parameters);
        }
    }

    /** JUnit only logs the exception of a listener, so the first class throws a refusal. */
    private void serveGlobalBroker(Function<String, Optional<String>> parameters) {
        if (GlobalBrokerSwitch.isVisible(parameters)) {
            Served.announce(
                    "Spring starts its own global broker, because the build tool passes " + GlobalBrokerSwitch.NAME
                            + " directly to JUnit (expected: a system property, or a line in junit-platform.properties).");
        } else {
            Served.keepDefectOf(() -> endOfGlobalBroker = GlobalBroker.start(parameters));
        }
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (test.getParentId().isEmpty()) {
            GlobalBrokerSwitch.show();
        }
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        endOfGlobalBroker.run();
        endOfGlobalBroker = () -> {};
        GlobalBrokerSwitch.hide();
    }
}
