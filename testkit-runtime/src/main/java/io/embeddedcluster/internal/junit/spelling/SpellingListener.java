package io.embeddedcluster.internal.junit.spelling;

import io.embeddedcluster.internal.config.SettingNames;
import java.util.Set;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/** Names the settings that have no effect. It fails no test. JUnit's launcher loads this class as a service. */
public final class SpellingListener implements TestExecutionListener {

    /** Called by JUnit's launcher. */
    public SpellingListener() {}

    /** Only a listener can list the parameters that a build tool gives to JUnit itself. */
    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        SettingNames.warn(parameterNames(plan));
    }

    private static Set<String> parameterNames(TestPlan plan) {
        try {
            return plan.getConfigurationParameters().keySet();
        } catch (NoSuchMethodError isOld) {
            // Surefire 2 brings a launcher whose plans lack them.
            return Set.of();
        }
    }
}
