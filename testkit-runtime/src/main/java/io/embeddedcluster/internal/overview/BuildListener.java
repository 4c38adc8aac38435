package io.embeddedcluster.internal.overview;

import io.embeddedcluster.internal.worker.BuildConsole;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/** Writes the page of the build after the last test of a JVM. JUnit's launcher loads this class as a service. */
public final class BuildListener implements TestExecutionListener {

    /** Called by JUnit's launcher. */
    public BuildListener() {}

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        NewExplorations.publish().forEach(BuildConsole::print);
    }
}
