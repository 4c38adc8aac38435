package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.explore.kept.ClassContainers;
import io.embeddedcluster.internal.explore.kept.KeptContext;
import io.embeddedcluster.internal.explore.run.RunData;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.Optional;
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

    /** JUnit closes the oldest resource of a class last. So the explorations begin when the containers of the class have stopped. */
    @Override
    public void beforeAll(ExtensionContext context) throws ClassNotFoundException {
        if (RunData.isInRun()) {
            // A static initializer can start and fill a database, and no later run repeats it.
            Class<?> test = context.getRequiredTestClass();
            Class.forName(test.getName(), true, test.getClassLoader());
            RunData.saveNewStores();
        }
        if (ExploreSwitch.isOn(context)) {

            ExploreSwitch unusedReserved = ExploreSwitch.around(context);
            UsedClusters.watchSetUp(context);
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        RunData.saveNewStores();
        watchSetUp(context);
        EndedTest.noteBegin(context);
        JoinedWorld.forgetLastOfUser();
    }

    /** With {@code Lifecycle.PER_CLASS}, the application starts before {@link #beforeAll}. */
    @Override
    public <T> T interceptTestClassConstructor(
            Invocation<T> constructor, ReflectiveInvocationContext<Constructor<T>> which, ExtensionContext context)
            throws Throwable {
        watchSetUp(context);
        return constructor.proceed();
    }

    private static void watchSetUp(ExtensionContext context) {
        if (ExploreSwitch.isOn(context)) {
            UsedClusters.watchSetUp(context);
        }
    }

    @Override
    public void interceptTestMethod(
            Invocation<Void> test, ReflectiveInvocationContext<Method> which, ExtensionContext context)
            throws Throwable {
        Optional<NestedRun> nested = NestedRun.of(context);
        if (nested.isPresent() && TestWorlds.declarations(context).isEmpty()) {
            nested.get().intercept(test, context);
        } else if (ExploreSwitch.isOn(context)) {
            UsedClusters.watch(test, context);
        } else {
            test.proceed();
        }
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> test, ReflectiveInvocationContext<Method> which, ExtensionContext context)
            throws Throwable {
        interceptTestMethod(test, which, context);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        if (NestedRun.of(context).isPresent()) {
            UndeclaredRun.current().ifPresent(UndeclaredRun::endTest);
        } else if (ExploreSwitch.isOn(context)) {
            ExploreSwitch.around(context).add(context);
        }
    }

    /** An application closes much faster while its servers still run. */
    @Override
    public void afterAll(ExtensionContext context) {
        KeptContext.started().ifPresent(kept -> ClassContainers.keep(context, kept));
        ExploreSwitch.existing(context).ifPresent(explorations -> explorations.closeApplicationsAfter(context));
    }
}
