package io.embeddedcluster.internal.junit.retry;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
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
        ofGradle = GradleNotes.ofRunningTask().filter(any -> isCalledBy("org.gradle."));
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
        if (ofGradle.isPresent() || isCalledBy("org.apache.maven.surefire.")) {
            Map<String, String> notes = Retries.endAttempt(failed);
            ofGradle.ifPresent(files -> files.write(notes));
        }
    }

    /** Other callers execute a test again after its bug is mended: a tool for continuous testing, or a test with a launcher of its own. */
    private static boolean isCalledBy(String buildTool) {
        List<String> callers = Stream.of(Thread.currentThread().getStackTrace())
                .map(StackTraceElement::getClassName)
                .toList();
        return callers.stream().anyMatch(name -> name.startsWith(buildTool))
                && callers.stream().noneMatch(name -> name.startsWith("org.junit.platform.engine."));
    }
}
