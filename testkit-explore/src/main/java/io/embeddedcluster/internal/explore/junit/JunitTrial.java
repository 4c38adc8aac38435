package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.internal.application.HostedApplication;
import io.embeddedcluster.internal.bridge.Trial;
import io.embeddedcluster.internal.caller.CallWatch;
import io.embeddedcluster.internal.caller.RequestCallers;
import io.embeddedcluster.internal.explore.run.Dismissal;
import io.embeddedcluster.internal.explore.run.Run;
import io.embeddedcluster.internal.explore.run.store.OutsideGuard;
import io.embeddedcluster.internal.explore.run.stub.StubLinks;
import io.embeddedcluster.internal.explore.run.worker.StaticLeftovers;
import io.embeddedcluster.internal.junit.ClusterAtFailure;
import io.embeddedcluster.internal.junit.FailureFile;
import io.embeddedcluster.internal.junit.Symptom;
import io.embeddedcluster.internal.junit.TestWorlds;
import io.embeddedcluster.internal.jvm.LoadedAgent;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.source.TestCode;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor.Invocation;
import org.opentest4j.TestAbortedException;

/**
 * One invocation of a test method, as an exploration sees it.
 *
 * @param agent empty if the run cannot see the calls of clients
 */
record JunitTrial(Invocation<Void> test, ExtensionContext context, Optional<LoadedAgent> agent) implements Trial {

    private static final Namespace NAMESPACE = Namespace.create(JunitTrial.class);

    /** Lets a run execute the test method. {@link #finish} must follow. */
    void begin(Run run) throws Throwable {
        context.getStore(NAMESPACE).put(Run.class, run);
        ExploringJvm.get()
                .statics()
                .ifPresent(statics -> statics.runBegins(TestCode.of(context.getRequiredTestClass())));
        run.begin(this);
    }

    /** {@return the run that has executed the method of this test, only for the first caller} */
    static Optional<Run> takeRun(ExtensionContext context) {
        return Optional.ofNullable(context.getStore(NAMESPACE).remove(Run.class, Run.class));
    }

    /** Ends a run, and returns its failure. All interceptors have returned, so a {@code @Timeout} counts only the test's own time. JUnit reports a dismissed run as aborted. */
    static Optional<Throwable> finish(Run run, ExtensionContext context, Optional<Throwable> failure) {
        try {
            observe(run, failure);
            return Optional.empty();
        } catch (Throwable thrown) {
            if (run.hasFaults()) {
                ClusterAtFailure.keepException(context);
                FailureFile.compareWith(context, run.withoutFaults(), thrown);
            }
            return Optional.of(ExploringJvm.get().listedFinds.forJunit(forJunit(thrown), context.getUniqueId()));
        }
    }

    private static void observe(Run run, Optional<Throwable> failure) throws Throwable {
        try {
            run.finish(failure.map(thrown -> thrown instanceof TestAbortedException
                    ? new Dismissal(String.valueOf(thrown.getMessage()))
                    : thrown));
        } finally {
            ExploringJvm.get().stubs().ifPresent(StubLinks::leave);
            ExploringJvm.get().statics().ifPresent(StaticLeftovers::runHasEnded);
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
        return ExploringJvm.get()
                .undeclaredRun()
                .flatMap(UndeclaredWorld::world)
                .orElseGet(() -> TestWorlds.of(context));
    }

    @Override
    public void whenWorldRuns(Consumer<RequestCallers> action) {
        Runnable withCallers = () -> {
            RequestCallers callers = beginCallers();
            ExploringJvm.get().keptApplication().ifPresent(kept -> kept.testBegins(world()));
            ExploringJvm.get().stubs().ifPresent(stubs -> stubs.enter(world()));
            action.accept(callers);
        };
        ExploringJvm.get()
                .undeclaredRun()
                .ifPresentOrElse(
                        run -> run.beginTest(
                                isDeclared() ? Optional.of(TestWorlds.of(context)) : Optional.empty(), withCallers),
                        withCallers);
    }

    /** Only now does the framework know the classes of the application. */
    private RequestCallers beginCallers() {
        Optional<HostedApplication> hosted = HostedApplication.ofThisThread();
        TestCode ofClass = TestCode.of(context.getRequiredTestClass());
        TestCode code = hosted.map(ofClass::with).orElse(ofClass);
        CallWatch watch = ExploringJvm.get().setUp().flatMap(SetUp::calls).orElseGet(() -> new CallWatch(code, agent));
        watch.use(code);
        return RequestCallers.begin(
                world().moments(),
                Optional.of(watch),
                hosted.map(HostedApplication::sourcesOfTest).orElse(Set.of()));
    }

    private boolean isDeclared() {
        return !TestWorlds.declarations(context).isEmpty();
    }

    @Override
    public String withoutKills() {
        return HostedApplication.ofThisThread()
                        .flatMap(HostedApplication::obstacle)
                        .map(reason -> reason + ", and ")
                        .orElse("")
                + Trial.super.withoutKills();
    }

    @Override
    public String repetition(List<ArmedFault.Aim> aims, boolean needsCheck) {
        return ExploringJvm.get()
                        .undeclaredRun()
                        .filter(any -> !isDeclared())
                        .map(run -> run.repetition() + Trial.code(aims, needsCheck))
                        .orElseGet(() -> Trial.super.repetition(aims, needsCheck))
                + ExploringJvm.get()
                        .stubs()
                        .map(stubs -> stubs.repetition(aims))
                        .orElse("");
    }

    @Override
    public void proceed() throws Throwable {
        try {
            test.proceed();
        } finally {
            Optional.ofNullable(ExploringJvm.get().guardOfThread.get()).ifPresent(OutsideGuard::lookAtChildProcesses);
        }
    }

    /** An application context closes only after the test. */
    @Override
    public boolean keepsApplication() {
        return Trial.super.keepsApplication()
                || HostedApplication.ofThisThread().isPresent()
                || TestWorlds.declarations(context).stream()
                        .anyMatch(declaration -> declaration.otherOwner().isPresent());
    }

    @Override
    public boolean hasOnlyListenersOfTest() {
        return world().moments().applications().isEmpty()
                && HostedApplication.ofThisThread()
                        .filter(HostedApplication::hasOnlyListenersOfTest)
                        .isPresent();
    }

    @Override
    public boolean isClassOfTest(String name) {
        return Stream.<Class<?>>iterate(
                        context.getRequiredTestClass(), type -> type != Object.class, Class::getSuperclass)
                .anyMatch(type -> type.getName().equals(name));
    }

    @Override
    public String symptom(Throwable failure) {
        return Symptom.of(failure, context).toString();
    }

    @Override
    public Optional<String> page() {
        return Optional.of(FailureFile.pageOf(context).toUri().toString());
    }
}
