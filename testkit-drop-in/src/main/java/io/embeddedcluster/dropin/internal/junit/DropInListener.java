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

    // Reference drop-in#limits: Gradle | The tests need `junit-platform-launcher` on their class path, or no test
    // starts. Gradle 8 adds it by itself; with other releases, declare it in your build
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

    // Reference drop-in#limits: supported libraries | Testcontainers 1.15 or newer, and Spring Kafka 3.0 to 4.2
    // Reference drop-in#limits: Testcontainers before 1.15 | All containers need Docker, and the testkit cannot disturb
    // their connections
    static boolean hasTestcontainers() {
        return Settings.has(FACTORY) && DropInStrategy.fitsRelease();
    }

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        if (Settings.isOn() && Settings.has(FACTORY) && !hasTestcontainers()) {
            Served.announce(
                    "all containers need Docker, because this release of Testcontainers is too old (expected: 1.15 or newer).");
        }
        // Reference drop-in#limits: JUnit before 5.12, if another library on your class path offers JUnit extensions |
        // The testkit needs JUnit's auto-detection of extensions, but before JUnit 5.12 this would activate the
        // extensions of the other library too. To avoid this, the testkit leaves auto-detection off, unless you set
        // `embeddedcluster.explore=true`
        // Reference drop-in#limits: JUnit's auto-detection of extensions is off | The testkit's JUnit extension then
        // does not run. So the testkit replaces `@EmbeddedKafka` only in tests with a Spring context. JUnit does not
        // skip a class with `disabledWithoutDocker`, even if the class needs Docker. An injected fault stays active
        // after its test has ended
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
