package io.embeddedcluster.internal.junit.retry;

import io.embeddedcluster.internal.junit.platform.BuildTool;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Reports the attempts of a build to {@link Retries}. Surefire and Failsafe retry in the same JVM, and Gradle retries in a new JVM. JUnit's launcher
 * loads this class as a service.
 *
 * <p>Threading: JUnit reports the ends of tests on any thread.
 */
public final class RetryListener implements TestExecutionListener {

    private final Set<String> failed = ConcurrentHashMap.newKeySet();
    private Optional<GradleNotes> ofGradle = Optional.empty();

    /** Called by JUnit's launcher. */
    public RetryListener() {}

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        failed.clear();
        ofGradle = GradleNotes.ofRunningTask().filter(any -> BuildTool.GRADLE.isCaller());
        ofGradle.map(GradleNotes::read).ifPresent(Retries::addEarlier);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            failed.add(test.getUniqueId());
        }
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        if (ofGradle.isPresent() || BuildTool.MAVEN.isCaller()) {
            Map<String, String> notes = Retries.endAttempt(failed);
            ofGradle.ifPresent(files -> files.write(notes));
        }
    }
}
