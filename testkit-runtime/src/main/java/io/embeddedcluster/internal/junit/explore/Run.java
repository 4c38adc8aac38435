package io.embeddedcluster.internal.junit.explore;

import io.embeddedcluster.internal.junit.TestWorlds;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.lang.reflect.Method;
import java.util.List;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;

/** One invocation of an explored test. */
abstract class Run implements TestTemplateInvocationContext, InvocationInterceptor {

    private final String name;

    // With @Timeout, the test can run in another thread.
    private volatile boolean hasStarted;

    Run(String name) {
        this.name = name;
    }

    /** Runs the test method in its world. */
    abstract void run(Invocation<Void> test, JoinedWorld world, ExtensionContext context) throws Throwable;

    /** {@return whether JUnit has called the test method} */
    final boolean hasStarted() {
        return hasStarted;
    }

    @Override
    public final String getDisplayName(int invocationIndex) {
        return name;
    }

    @Override
    public final List<Extension> getAdditionalExtensions() {
        return List.of(this);
    }

    @Override
    public final void interceptTestTemplateMethod(
            Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        hasStarted = true;
        JoinedWorld world = TestWorlds.of(context);
        world.history().start();
        run(test, world, context);
    }
}
