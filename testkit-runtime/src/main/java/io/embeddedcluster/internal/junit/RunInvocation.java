package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.explore.Run;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestWatcher;

/** One run of an exploration as an invocation of a test template. Threading: JUnit can execute it on another thread. */
final class RunInvocation
        implements TestTemplateInvocationContext,
                InvocationInterceptor,
                LifecycleMethodExecutionExceptionHandler,
                TestWatcher {

    private final Run run;
    private final CompletableFuture<Boolean> end = new CompletableFuture<>();
    private boolean isAccepted;

    RunInvocation(Run run) {
        this.run = run;
    }

    /** {@return the end of the run, after JUnit has got the invocation} */
    CompletableFuture<?> end(boolean isParallel) {
        if (!isParallel || !isAccepted) {
            end.complete(true);
        }
        return end;
    }

    /** JUnit does not ask for the name of an invocation that a filter leaves out. */
    @Override
    public String getDisplayName(int invocationIndex) {
        isAccepted = true;
        return run.name();
    }

    @Override
    public List<Extension> getAdditionalExtensions() {
        return List.of(this);
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        new JunitTrial(test, context).execute(run);
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw JunitTrial.afterFailedCleanup(run, failure);
    }

    @Override
    public void testSuccessful(ExtensionContext context) {
        end.complete(true);
    }

    @Override
    public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
        end.complete(true);
    }

    @Override
    public void testAborted(ExtensionContext context, @Nullable Throwable cause) {
        end.complete(true);
    }

    @Override
    public void testDisabled(ExtensionContext context, Optional<String> reason) {
        end.complete(true);
    }
}
