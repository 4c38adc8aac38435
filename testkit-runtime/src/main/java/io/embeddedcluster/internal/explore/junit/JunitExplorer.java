package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.config.JvmSettings;
import io.embeddedcluster.internal.explore.run.SetUpPlace;
import io.embeddedcluster.internal.explore.run.store.NamedServers;
import io.embeddedcluster.internal.explore.run.store.OpenPorts;
import io.embeddedcluster.internal.explore.run.worker.StreamsDefault;
import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import io.embeddedcluster.internal.junit.TestWorlds;
import io.embeddedcluster.internal.junit.platform.BuildTool;
import io.embeddedcluster.internal.jvm.BuildConsole;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor.Invocation;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;

/**
 * The only class through which the JUnit extension enters the exploration. The extension reports each step of each test. Without the switch and
 * outside of a run, no method has an effect on the test.
 */
public final class JunitExplorer {
    /** The names of the settings of explorations. */
    public static final Set<String> SETTINGS = Set.of(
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

    /** The attributes of {@code @ExploreTest}, which explains them. */
    public record Attributes(int seconds, long seed, List<String> except, List<String> also) {}

    private JunitExplorer() {}

    /** Explores a test template. Each run in the test's own JVM is one of the invocations. */
    public static Stream<TestTemplateInvocationContext> invocations(ExtensionContext template, Attributes attributes) {
        return ExploreTemplate.invocations(template, attributes);
    }

    /** JUnit's launcher begins its tests. */
    public static void planBegins(boolean isSwitchOn) {
        if ((isSwitchOn || JvmSettings.value(ExplorationSpec.MINUTES).isPresent())
                && (BuildTool.MAVEN.isCaller() || BuildTool.GRADLE.isCaller())) {
            ExploringJvm.get().sharesSuites = true;
        }
    }

    /** JUnit's launcher is about to begin tests that explore. They have not started the servers that listen already. */
    public static void noteOpenPorts() {
        OpenPorts unusedAreKept = ExploringJvm.get().earlierPorts();
    }

    /** With the switch, JUnit's launcher begins the tests of these classes. */
    public static void noteClasses(Collection<Class<?>> classes) {
        ExploringJvm.get().switchUse.noteClasses(classes);
    }

    /** Maven begins the classes with these unique ids. */
    public static void mavenBegins(Collection<String> classIds) {
        ExploringJvm.get().listedFinds.addClassesOfMaven(classIds);
    }

    /** JUnit's launcher has ended its tests. Writes the page of the build, and prints what has had no effect. */
    public static void planEnds(boolean expectsExploration) {
        ExploringJvm jvm = ExploringJvm.get();
        jvm.linesOfSeveralTests.takeRemarks().forEach(System.out::println);
        jvm.newExplorations.publish().forEach(BuildConsole::print);
        if (expectsExploration) {
            jvm.switchUse.takeComplaint().ifPresent(BuildConsole::print);
        }
    }

    /** Any class begins. JUnit closes the oldest resource of a class last, so its explorations begin when its containers have stopped. */
    public static void classBegins(ExtensionContext context) throws ClassNotFoundException {
        if (Bridge.data().isInRun()) {
            // A static initializer can start and fill a database, and no later run repeats it.
            Class<?> test = context.getRequiredTestClass();
            Class.forName(test.getName(), true, test.getClassLoader());
            Bridge.data().saveNewStores();
        }
        if (ExploreSwitch.isOn(context)) {
            ExploreSwitch unusedReserved = ExploreSwitch.around(context);
        }
        setUpBegins(context);
    }

    /** The setup of any class or test begins. */
    public static void setUpBegins(ExtensionContext context) {
        if (ExploreSwitch.isOn(context)) {
            UsedClusters.watchSetUp(context);
        }
    }

    /** A test begins. Its {@code @BeforeEach} methods follow. */
    public static void testBegins(ExtensionContext test) {
        EndedTest.noteBegin(test);
        Bridge.data().saveNewStores();
    }

    /** Executes a run of a chaos test, and leaves none of its data in the databases of containers or in the stores of Kafka Streams. */
    public static void undoAfter(Runnable run) {
        StreamsDefault.inNewFolder(() -> Bridge.data().undoAfter(() -> {
            run.run();
            return true;
        }));
    }

    /** The declared cluster of a test runs. */
    public static void clusterRuns(ExtensionContext test) {
        if (NestedRun.of(test).isPresent()) {
            NestedRun.closeWithClass(test);
        }
    }

    /** A {@code @BeforeEach} method of a test with a declared cluster begins. */
    public static void beforeEachBegins(ExtensionContext test) {
        ExploringJvm.get().setUp().ifPresent(setUp -> setUp.offer(SetUpPlace.BEFORE_EACH, () -> TestWorlds.of(test)));
    }

    /** A {@code @BeforeEach} method has failed. */
    public static void beforeEachFails() {
        ExploringJvm.get().setUp().ifPresent(SetUp::hasFailed);
    }

    /** Executes the method of a test with a declared cluster. */
    public static void proceedDeclared(Invocation<Void> method, ExtensionContext test) throws Throwable {
        Optional<NestedRun> nested = NestedRun.of(test);
        if (nested.isPresent()) {
            nested.get().intercept(method, test);
        } else {
            method.proceed();
        }
    }

    /** Executes the method of any test. */
    public static void proceed(Invocation<Void> method, ExtensionContext test) throws Throwable {
        if (ExploreSwitch.isOn(test)) {
            UsedClusters.watch(method, test);
        } else if (NestedRun.of(test).isPresent()
                && TestWorlds.declarations(test).isEmpty()) {
            proceedDeclared(method, test);
        } else {
            method.proceed();
        }
    }

    /** Ends the run of a test, if the test has an open run. Returns the exception with which the run must end. */
    public static Optional<Throwable> finishRun(ExtensionContext test, Optional<Throwable> failure) {
        Optional<Throwable> end = JunitTrial.takeRun(test).flatMap(run -> JunitTrial.finish(run, test, failure));
        end.ifPresent(thrown -> NestedRun.of(test).ifPresent(nested -> nested.hasEndedWith(thrown)));
        return end;
    }

    /** {@return the exception with which a run must end after an {@code @AfterEach} method has failed; empty outside of a run} */
    public static Optional<Throwable> afterEachFails(ExtensionContext test, Throwable failure) {
        return NestedRun.of(test).map(nested -> nested.afterFailedCleanup(failure));
    }

    /** A test with a declared cluster has ended, and its faults are gone. */
    public static void declaredTestEnds(ExtensionContext test) {
        if (ExploreSwitch.isOn(test)) {
            ExploreSwitch.around(test).add(test);
        }
    }

    /** Any test has ended. */
    public static void testEnds(ExtensionContext test) {
        if (NestedRun.of(test).isPresent()) {
            ExploringJvm.get().undeclaredRun().ifPresent(UndeclaredRun::endTest);
        }
        declaredTestEnds(test);
    }

    /** A class with a declared cluster has ended, so its explorations can begin. */
    public static void declaredClassEnds(ExtensionContext context) {
        ExploreSwitch.existing(context).ifPresent(explorations -> explorations.exploreAfter(context));
    }

    /** Any class has ended. An application closes much faster while its servers still run. */
    public static void classEnds(ExtensionContext context) {
        ExploringJvm.get().keptApplication().ifPresent(kept -> ClassContainers.keep(context, kept));
        ExploreSwitch.existing(context).ifPresent(explorations -> explorations.closeApplicationsAfter(context));
    }
}
