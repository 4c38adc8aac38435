package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.config.JvmSettings;
import io.embeddedcluster.internal.explore.suite.Budget;
import io.embeddedcluster.internal.junit.platform.AutoDetection;
import io.embeddedcluster.internal.junit.platform.BuildTool;
import io.embeddedcluster.internal.worker.BuildConsole;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/** Lets the switch see the tests without an annotation of the testkit, and says why if it has explored nothing. JUnit's launcher loads this class as a service. */
public final class SwitchListener implements TestExecutionListener {
    /** A build with several forks starts JUnit again for each class. */
    private static final AtomicBoolean HAS_COMPLAINED = new AtomicBoolean();

    private boolean isOn;

    /** Called by JUnit's launcher. */
    public SwitchListener() {}

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        isOn = JvmSettings.value(ConfigurationParameters.EXPLORE)
                .or(() -> AutoDetection.parametersOf(plan).apply(ConfigurationParameters.EXPLORE))
                .filter(value -> !value.strip().equals("false"))
                .isPresent();
        if (isOn) {
            AutoDetection.enable(AutoDetection.parametersOf(plan));
        }
        if ((isOn || JvmSettings.value(Budget.MINUTES).isPresent())
                && (BuildTool.MAVEN.isCaller() || BuildTool.GRADLE.isCaller())) {
            JunitExploration.shareSuiteInJvm();
        }
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        if (isOn && plan.containsTests() && !ExploreSwitch.hasHadCandidate() && !HAS_COMPLAINED.getAndSet(true)) {
            BuildConsole.print(
                    "The switch " + ConfigurationParameters.EXPLORE
                            + " has explored nothing so far in this JVM, because "
                            + (ExploreSwitch.hasSeenTest()
                                    ? "it has seen no test use a cluster of the testkit (expected: an annotation such as @EmbeddedCluster, a builder, or a container or @EmbeddedKafka that testkit-drop-in serves)."
                                            + " It sees no cluster in another class loader. If a @QuarkusTest uses a builder, name its module and testkit-runtime in quarkus.class-loading.parent-first-artifacts."
                                    : "it has seen no test (expected: tests of JUnit Jupiter 5.5 or newer, in a build that does not set junit.jupiter.extensions.autodetection.enabled to false)."));
        }
    }
}
