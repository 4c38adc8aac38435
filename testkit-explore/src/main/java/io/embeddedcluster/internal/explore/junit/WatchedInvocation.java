package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.internal.text.Shown;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestWatcher;

/** An invocation of an explored test that knows its end. By itself, it is an ordinary test. Threading: JUnit can execute it on another thread. */
class WatchedInvocation implements TestTemplateInvocationContext, InvocationInterceptor, TestWatcher {

    private final String name;
    private final CompletableFuture<Optional<Throwable>> end = new CompletableFuture<>();
    private boolean isAccepted;

    WatchedInvocation(String name) {
        this.name = name;
    }

    /** {@return the end of the invocation, after JUnit has got it} */
    final CompletableFuture<?> end(boolean isParallel) {
        if (!isParallel || !isAccepted) {
            end.complete(Optional.empty());
        }
        return end;
    }

    /** {@return why the invocation has failed; empty until it has ended} */
    final Optional<Throwable> failure() {
        return end.getNow(Optional.empty());
    }

    /** JUnit does not ask for the name of an invocation that a filter leaves out. */
    @Override
    public final String getDisplayName(int invocationIndex) {
        isAccepted = true;
        return Shown.line(name);
    }

    @Override
    public final List<Extension> getAdditionalExtensions() {
        return List.of(this);
    }

    @Override
    public final void testSuccessful(ExtensionContext context) {
        end.complete(Optional.empty());
    }

    @Override
    public final void testFailed(ExtensionContext context, @Nullable Throwable cause) {
        end.complete(Optional.ofNullable(cause));
    }

    @Override
    public final void testAborted(ExtensionContext context, @Nullable Throwable cause) {
        end.complete(Optional.empty());
    }

    @Override
    public final void testDisabled(ExtensionContext context, Optional<String> reason) {
        end.complete(Optional.empty());
    }
}
