package io.embeddedcluster.internal.junit;

import java.lang.reflect.Method;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/** Gives JUnit the result of a run that a worker has executed, and that would take too long in real time. It calls no method of the test. */
final class ReportingInvocation extends WatchedInvocation {

    private final Optional<Throwable> find;

    ReportingInvocation(String name, Optional<Throwable> find) {
        super(name + ", in a worker");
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
            throw find.get();
        }
    }

    @Override
    public void interceptAfterEachMethod(
            Invocation<Void> method, ReflectiveInvocationContext<Method> which, ExtensionContext context) {
        method.skip();
    }
}
