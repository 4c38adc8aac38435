package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.explore.Dismissal;
import io.embeddedcluster.internal.explore.Run;
import io.embeddedcluster.internal.explore.Trial;
import io.embeddedcluster.internal.world.JoinedWorld;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor.Invocation;
import org.opentest4j.TestAbortedException;

/** One invocation of a test method, as an exploration sees it. */
record JunitTrial(Invocation<Void> test, ExtensionContext context) implements Trial {

    /** Lets a run execute the test. JUnit reports a dismissed run as aborted. */
    void execute(Run run) throws Throwable {
        try {
            run.execute(this);
        } catch (Throwable failure) {
            if (run.hasFaults()) {
                ClusterAtFailure.keepException(context);
            }
            throw forJunit(failure);
        }
    }

    /** {@return the exception with which a run must end after an {@code @AfterEach} method has failed} */
    static Throwable afterFailedCleanup(Run run, Throwable failure) {
        return forJunit(run.afterFailedCleanup(failure));
    }

    private static Throwable forJunit(Throwable failure) {
        return failure instanceof Dismissal ? new TestAbortedException(failure.getMessage()) : failure;
    }

    @Override
    public JoinedWorld world() {
        return TestWorlds.of(context);
    }

    @Override
    public void proceed() throws Throwable {
        try {
            test.proceed();
        } catch (TestAbortedException aborted) {
            throw new Dismissal(String.valueOf(aborted.getMessage()));
        }
    }

    @Override
    public String symptom(Throwable failure) {
        return Symptom.of(failure, context).toString();
    }
}
