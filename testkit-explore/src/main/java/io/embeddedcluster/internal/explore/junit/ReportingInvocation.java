package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.internal.junit.ClusterAtFailure;
import java.lang.reflect.Method;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/** Gives JUnit a result that no run in this JVM has: of a worker, or of the whole exploration. It calls no method of the test. */
final class ReportingInvocation extends WatchedInvocation {

    private final Optional<Throwable> find;

    ReportingInvocation(String name, Optional<Throwable> find) {
        super(name);
        this.find = find;
    }

    @Override
    public void interceptBeforeEachMethod(
            Invocation<Void> method, ReflectiveInvocationContext<Method> which, ExtensionContext context) {
        method.skip();
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        test.skip();
        if (find.isPresent()) {
            ClusterAtFailure.keepException(context);
            throw find.get();
        }
    }

    @Override
    public void interceptAfterEachMethod(
            Invocation<Void> method, ReflectiveInvocationContext<Method> which, ExtensionContext context) {
        method.skip();
    }
}
