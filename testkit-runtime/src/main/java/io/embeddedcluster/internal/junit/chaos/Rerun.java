package io.embeddedcluster.internal.junit.chaos;

import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.junit.Symptom;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/** Observes one more run of a test that has failed. It ends the run as aborted, so that the build counts neither a pass nor a failure. */
final class Rerun
        implements InvocationInterceptor,
                TestExecutionExceptionHandler,
                LifecycleMethodExecutionExceptionHandler,
                AfterEachCallback {

    private final String name;
    private final ChaosSchedule schedule;
    private final long deadlineNanos;

    // With @Timeout, the test can run in another thread.
    private volatile boolean hasStarted;
    private volatile @Nullable Symptom symptom;
    private volatile List<String> faults = List.of();

    Rerun(String name, ChaosSchedule schedule, Duration limit) {
        this.name = name;
        this.schedule = schedule;
        this.deadlineNanos = System.nanoTime() + limit.toNanos();
    }

    /** {@return the name of the run in reports} */
    String name() {
        return name;
    }

    /** {@return the faults of the run} */
    ChaosSchedule schedule() {
        return schedule;
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        hasStarted = true;
        Alarm alarm = Alarm.after(Duration.ofNanos(deadlineNanos - System.nanoTime()));
        try (alarm) {
            test.proceed();
        }
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure) {
        throw aborted(failure, context);
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) {
        throw aborted(failure, context);
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure) {
        throw aborted(failure, context);
    }

    private TestAbortedException aborted(Throwable failure, ExtensionContext context) {
        if (context.getExecutionException().isEmpty()) {
            symptom = Symptom.of(failure, context);
            faults = StartedSchedule.of(context).stream()
                    .flatMap(run -> run.world().journal().entries().stream())
                    .filter(entry -> entry.kind().equals("scheduled-fault"))
                    .map(JournalEntry::detail)
                    .toList();
        }
        String firstLine = failure.toString().lines().findFirst().orElse("");
        return new TestAbortedException("a rerun to shrink the schedule; it failed with " + firstLine);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        if (context.getExecutionException().isEmpty()) {
            throw new TestAbortedException("a rerun to shrink the schedule; it passed");
        }
    }

    /** {@return whether JUnit has called the test method} */
    boolean hasStarted() {
        return hasStarted;
    }

    /** {@return how the run has failed; empty if it has passed} */
    Optional<Symptom> symptom() {
        return Optional.ofNullable(symptom);
    }

    /** {@return the number, the kind and the target of each fault, if the run has failed} */
    List<String> faults() {
        return faults;
    }
}
