package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.bridge.JunitExplorer;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Brings the tests to the switch whose clusters come from a builder or from a container, and executes their runs. JUnit loads this class as a service
 * for each test. Without the switch and outside of a run, it only reports the world that a failed test has made.
 */
public final class UndeclaredClusters extends FailureReports
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {

    /** Called by JUnit. */
    public UndeclaredClusters() {}

    @Override
    public void beforeAll(ExtensionContext context) throws ClassNotFoundException {
        JunitExplorer.get().classBegins(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        JunitExplorer.get().testBegins(context);
        JunitExplorer.get().setUpBegins(context);
        JoinedWorld.forgetLastOfUser();
    }

    /** With {@code Lifecycle.PER_CLASS}, the application starts before {@link #beforeAll}. */
    @Override
    public <T> T interceptTestClassConstructor(
            Invocation<T> constructor, ReflectiveInvocationContext<Constructor<T>> which, ExtensionContext context)
            throws Throwable {
        JunitExplorer.get().setUpBegins(context);
        return constructor.proceed();
    }

    // Reference exploration#the-setup-of-an-explored-test: a cluster that your own code starts and keeps in a static
    // field | the same cluster, with the data of the earlier runs
    // Reference exploration#the-setup-of-an-explored-test: a cluster that the test method starts, in the thread of the
    // test | a new cluster. If the method closes the cluster, the testkit delays this `close()` until the method has
    // ended
    @Override
    public void interceptTestMethod(
            Invocation<Void> test, ReflectiveInvocationContext<Method> which, ExtensionContext context)
            throws Throwable {
        JunitExplorer.get().proceed(test, context);
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> test, ReflectiveInvocationContext<Method> which, ExtensionContext context)
            throws Throwable {
        interceptTestMethod(test, which, context);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        JunitExplorer.get().testEnds(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        JunitExplorer.get().classEnds(context);
    }
}
