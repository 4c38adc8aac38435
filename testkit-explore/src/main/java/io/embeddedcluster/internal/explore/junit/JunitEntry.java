package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.bridge.JunitExplorer;
import io.embeddedcluster.internal.explore.run.SetUpPlace;
import io.embeddedcluster.internal.explore.run.store.NamedServers;
import io.embeddedcluster.internal.explore.run.worker.StreamsDefault;
import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import io.embeddedcluster.internal.junit.TestWorlds;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor.Invocation;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;

/** Leads the steps that the JUnit extension reports to the switch and to the present run. */
public final class JunitEntry implements JunitExplorer {
    @Override
    public Set<String> settings() {
        return Set.of(
                ExplorationSpec.SECONDS,
                ExplorationSpec.SHARD,
                ExplorationSpec.ALSO,
                ExplorationSpec.MINUTES,
                ExplorationSpec.EXCEPT,
                ExplorationSpec.FAIL,
                NamedServers.SETTING,
                WorkerSettings.WORKERS,
                WorkerSettings.CONTEXT,
                WorkerSettings.TIME);
    }

    @Override
    public Stream<TestTemplateInvocationContext> invocations(ExtensionContext template, Attributes attributes) {
        return ExploreTemplate.invocations(template, attributes);
    }

    @Override
    public void classBegins(ExtensionContext context) throws ClassNotFoundException {
        if (Bridge.data().isInRun()) {
            // A static initializer can start and fill a database, and no later run repeats it.
            Class<?> test = context.getRequiredTestClass();
            Class.forName(test.getName(), true, test.getClassLoader());
            Bridge.data().saveNewStores();
        }
        if (ExploreSwitch.isOn(context)) {
            // JUnit closes the oldest resource of a class last, so the explorations of the class begin when its
            // containers have stopped.
            ExploreSwitch unusedReserved = ExploreSwitch.around(context);
        }
        setUpBegins(context);
    }

    @Override
    public void setUpBegins(ExtensionContext context) {
        if (ExploreSwitch.isOn(context)) {
            UsedClusters.watchSetUp(context);
        }
    }

    @Override
    public void testBegins(ExtensionContext test) {
        EndedTest.noteBegin(test);
        Bridge.data().saveNewStores();
    }

    @Override
    public void undoAfter(Runnable run) {
        StreamsDefault.inNewFolder(() -> Bridge.data().undoAfter(() -> {
            run.run();
            return true;
        }));
    }

    @Override
    public void clusterRuns(ExtensionContext test) {
        if (NestedJunit.of(test).isPresent()) {
            NestedJunit.closeWithClass(test);
        }
    }

    @Override
    public void beforeEachBegins(ExtensionContext test) {
        ExploringJvm.get().setUp().ifPresent(setUp -> setUp.offer(SetUpPlace.BEFORE_EACH, () -> TestWorlds.of(test)));
    }

    @Override
    public void beforeEachFails() {
        ExploringJvm.get().setUp().ifPresent(SetUp::hasFailed);
    }

    @Override
    public void proceedDeclared(Invocation<Void> method, ExtensionContext test) throws Throwable {
        Optional<NestedJunit> nested = NestedJunit.of(test);
        if (nested.isPresent()) {
            nested.get().intercept(method, test);
        } else {
            method.proceed();
        }
    }

    @Override
    public void proceed(Invocation<Void> method, ExtensionContext test) throws Throwable {
        if (ExploreSwitch.isOn(test)) {
            UsedClusters.watch(method, test);
        } else if (NestedJunit.of(test).isPresent()
                && TestWorlds.declarations(test).isEmpty()) {
            proceedDeclared(method, test);
        } else {
            method.proceed();
        }
    }

    @Override
    public Optional<Throwable> finishRun(ExtensionContext test, Optional<Throwable> failure) {
        Optional<Throwable> end = JunitTrial.takeRun(test).flatMap(run -> JunitTrial.finish(run, test, failure));
        end.ifPresent(thrown -> NestedJunit.of(test).ifPresent(nested -> nested.hasEndedWith(thrown)));
        return end;
    }

    @Override
    public Optional<Throwable> afterEachFails(ExtensionContext test, Throwable failure) {
        return NestedJunit.of(test).map(nested -> nested.afterFailedCleanup(failure));
    }

    @Override
    public void declaredTestEnds(ExtensionContext test) {
        if (ExploreSwitch.isOn(test)) {
            ExploreSwitch.around(test).add(test);
        }
    }

    @Override
    public void testEnds(ExtensionContext test) {
        if (NestedJunit.of(test).isPresent()) {
            ExploringJvm.get().undeclaredRun().ifPresent(UndeclaredWorld::endTest);
        }
        declaredTestEnds(test);
    }

    @Override
    public void declaredClassEnds(ExtensionContext context) {
        ExploreSwitch.existing(context).ifPresent(explorations -> explorations.exploreAfter(context));
    }

    @Override
    public void classEnds(ExtensionContext context) {
        ExploringJvm.get().keptApplication().ifPresent(kept -> ClassContainers.keep(context, kept));
        ExploreSwitch.existing(context).ifPresent(explorations -> explorations.closeApplicationsAfter(context));
    }
}
