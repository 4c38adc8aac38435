package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.engine.Causes;
import io.embeddedcluster.internal.engine.DefectException;
import io.embeddedcluster.internal.engine.Note;
import io.embeddedcluster.internal.explore.explain.FindError;
import io.embeddedcluster.internal.explore.junit.WorkerOrders.Execute;
import io.embeddedcluster.internal.explore.record.ConsoleTap;
import io.embeddedcluster.internal.explore.run.FailureText;
import io.embeddedcluster.internal.explore.run.FaultRun;
import io.embeddedcluster.internal.explore.run.Outcome;
import io.embeddedcluster.internal.explore.run.Run;
import io.embeddedcluster.internal.explore.run.kept.KeptContext;
import io.embeddedcluster.internal.explore.run.kept.KeptContextRunner;
import io.embeddedcluster.internal.explore.run.store.OutsideGuard;
import io.embeddedcluster.internal.explore.run.store.SeenStores;
import io.embeddedcluster.internal.explore.run.store.StoreWatch;
import io.embeddedcluster.internal.explore.run.stub.StubLinks;
import io.embeddedcluster.internal.explore.run.worker.Leftovers;
import io.embeddedcluster.internal.explore.run.worker.LibraryClasses;
import io.embeddedcluster.internal.explore.run.worker.ParentJvm;
import io.embeddedcluster.internal.explore.run.worker.StaticLeftovers;
import io.embeddedcluster.internal.explore.run.worker.TemporaryFolders;
import io.embeddedcluster.internal.junit.ClusterAtFailure;
import io.embeddedcluster.internal.junit.ConfigurationParameters;
import io.embeddedcluster.internal.junit.FreshState;
import io.embeddedcluster.internal.jvm.LoadedAgent;
import io.embeddedcluster.internal.jvm.SkippedTime;
import io.embeddedcluster.internal.text.Shown;
import java.io.Serializable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;

/** The program of a worker: executes the runs that the test's JVM orders, each in a JUnit of its own. Threading: the main thread. */
final class WorkerMain {

    /** The configuration parameter with which a test template learns that its invocations come from the test's JVM. */
    private static final String KEY = WorkerMain.class.getName();

    /** Skipped time is cheap. So a run gets this multiple of its limit on the worker's clock. */
    private static final int SKIPPED_PER_REAL_TIME = 5;

    private final Optional<LoadedAgent> agent = LoadedAgent.find();
    private final ParentJvm parent = new ParentJvm();
    private final Leftovers leftovers = new Leftovers();
    private final Optional<StaticLeftovers> statics =
            agent.filter(loaded -> loaded.fit().againstAgent().isEmpty()).map(StaticLeftovers::new);
    private final TemporaryFolders folders = new TemporaryFolders();
    private final StoreWatch stores = StoreWatch.ofWorker();
    private final StubLinks stubs = StubLinks.watch(agent);
    private final Properties ownProperties = (Properties) System.getProperties().clone();
    private final Map<String, Optional<String>> parameters = new ConcurrentHashMap<>();
    private final ScheduledThreadPoolExecutor alarms =
            new ScheduledThreadPoolExecutor(1, task -> new Thread(task, "embedded-cluster-alarm"));
    private Optional<WorkerOrders.ExploredTest> test = Optional.empty();
    private volatile Optional<KeptContext> keptContext = Optional.empty();
    private volatile Optional<SetUp> setUp = Optional.empty();
    private Optional<OutsideGuard> guard = Optional.empty();
    private KeptContextRunner kept = new KeptContextRunner();
    private Optional<ScheduledFuture<?>> alarm = Optional.empty();
    private Supplier<SeenStores> storesOfRun = StoreWatch.NONE.begin();

    /** The order that has no answer yet. */
    private Serializable order = new WorkerOrders.EndTest();

    private WorkerMain() {
        alarms.setRemoveOnCancelPolicy(true);
    }

    public static void main(String[] arguments) {
        // A logger can keep the streams for ever, so they are replaced before any class of the application loads.
        System.setOut(new ConsoleTap(System.out));
        System.setErr(new ConsoleTap(System.err));
        WorkerMain running = new WorkerMain();
        ExploringJvm.get().worker = Optional.of(running);
        try {
            running.serve();
        } catch (RuntimeException | Error problem) {
            problem.printStackTrace();
            System.exit(1);
        }
    }

    /** {@return the worker, if it executes the invocations of this test template} */
    static Optional<WorkerMain> of(ExtensionContext template) {
        return template.getConfigurationParameter(KEY).flatMap(any -> ExploringJvm.get().worker);
    }

    /** {@return the context of the present run, if this worker wants to keep it} */
    Optional<KeptContext> keptContext() {
        return keptContext;
    }

    Optional<SetUp> setUp() {
        return setUp;
    }

    Optional<StaticLeftovers> statics() {
        return statics;
    }

    StubLinks stubs() {
        return stubs;
    }

    private void serve() {
        takeOrder();
        while (true) {
            if (order instanceof LibraryClasses classes) {
                parent.answer("");
                classes.loadUntil(parent::hasOrder);
                takeOrder();
            } else if (!(order instanceof Execute execute)) {
                test = Optional.empty();
                answer(
                        order instanceof WorkerOrders.ShowAgent
                                ? agent.orElseThrow().fit()
                                : order);
            } else if (execute.test().keepsClass()) {
                Optional<Throwable> failure =
                        SecondJunit.execute(execute.test().id(), Map.of(KEY, ""), this::parameter);
                if (order instanceof Execute unexecuted) {
                    answerRun(outcomeOf(unexecuted.run(), Optional.empty(), failure));
                }
            } else {
                serveRuns(execute, run -> executeNested(execute, run));
            }
        }
    }

    /** Gives JUnit one invocation for each order, until the exploration ends. */
    void invoke(FreshState runs, Consumer<TestTemplateInvocationContext> junit) {
        while (order instanceof Execute execute) {
            serveRuns(execute, run -> {
                runs.beginRun(execute.seed());
                ExplorationInvocation invocation = new ExplorationInvocation(run, agent, () -> {}, () -> meet(execute));
                Optional<Throwable> find = withSetUp(run, execute, () -> {
                    junit.accept(invocation);
                    return invocation.find();
                });
                runs.replaceClustersOfOwner(0);
                return outcomeOf(run, find, invocation.otherFailure());
            });
        }
    }

    private Outcome executeNested(Execute execute, Run run) {
        NestedJunit nested = withSetUp(
                run,
                execute,
                () -> NestedJunit.execute(execute.with(run), List.of(), agent, this::parameter, () -> meet(execute)));
        return outcomeOf(run, nested.find().map(Throwable.class::cast), nested.otherFailure());
    }

    /** Serves the present order, and all further orders that can share its application context. */
    private void serveRuns(Execute first, Function<Run, Outcome> execution) {
        KeptContextRunner.Orders orders = new KeptContextRunner.Orders() {
            @Override
            public Optional<FaultRun> next() {
                return order instanceof Execute next
                                && next.keepsContext()
                                && next.run() instanceof FaultRun run
                                && run.mayShareContext()
                        ? Optional.of(run)
                        : Optional.empty();
            }

            @Override
            public Outcome execute(Run run) {
                return execution.apply(run);
            }

            @Override
            public void answer(Outcome outcome) {
                answerRun(outcome);
            }
        };
        Bridge.data()
                .undoAfter(() -> orders.next().isPresent() && kept.obstacle().isEmpty()
                        ? serveInKeptContext(orders)
                        : Optional.of(execution.apply(first.run())))
                // Otherwise the next order waits already, and the context has closed only now.
                .ifPresentOrElse(this::answerRun, folders::beginRun);
    }

    private Optional<Outcome> serveInKeptContext(KeptContextRunner.Orders orders) {
        try (KeptContext context = new KeptContext()) {
            keptContext = Optional.of(context);
            try {
                return kept.serve(orders, context);
            } finally {
                keptContext = Optional.empty();
            }
        }
    }

    private <T> T withSetUp(Run run, Execute order, Supplier<T> execution) {
        // If the application repeats a write without a fault too, the test expects the repeat at its stub.
        stubs.beginRun(
                moment -> run.hasFaults() && !order.usualUse().repeatedMoments().contains(moment));
        try (SetUp watch = new SetUp(run, order.test().id(), agent)) {
            setUp = Optional.of(watch);
            return execution.get();
        } finally {
            setUp = Optional.empty();
        }
    }

    private void takeOrder() {
        order = parent.nextOrder();
        if (order instanceof Execute execute) {
            if (!test.equals(Optional.of(execute.test()))) {
                begin(execute.test());
            }
            if (execute.seed() != 0) {
                // Spring reads the seed before any extension can give it.
                System.setProperty(ConfigurationParameters.WORLD_SEED, Long.toString(execute.seed()));
            }
            if (keptContext.isEmpty()) {
                folders.beginRun();
            }
            storesOfRun = execute.run().watchStores(stores);
            Thread main = Thread.currentThread();
            alarm = Optional.of(alarms.schedule(
                    () -> parent.answer(new WorkerOrders.Hangs(List.of(main.getStackTrace()))),
                    execute.run().limit().toMillis() * SKIPPED_PER_REAL_TIME,
                    TimeUnit.MILLISECONDS));
        }
    }

    private void begin(WorkerOrders.ExploredTest next) {
        test = Optional.of(next);
        parameters.clear();
        kept = new KeptContextRunner();
        Map<Object, Object> properties = new HashMap<>(ownProperties);
        properties.putAll(next.properties());
        System.getProperties().putAll(properties);
        System.getProperties().keySet().retainAll(properties.keySet());
        stubs.beginTest(next.id());
        // The threads of an earlier test can still run, so the guards overlap.
        Optional<OutsideGuard> earlier = guard;
        guard = Optional.of(new OutsideGuard(agent.orElseThrow(), next.outside(), () -> true));
        guard.ifPresent(ExploringJvm.get().guardOfThread::set);
        earlier.ifPresent(OutsideGuard::close);
    }

    private Optional<String> parameter(String key) {
        return parameters.computeIfAbsent(
                key,
                same -> ((List<?>) parent.ask(new WorkerOrders.Parameter(key)))
                        .stream().map(String.class::cast).findFirst());
    }

    private void meet(Execute execute) {
        if (execute.meetsOthers()) {
            Serializable unusedReply = parent.ask(new WorkerOrders.Ready());
        }
    }

    private static Outcome outcomeOf(Run run, Optional<Throwable> find, Optional<Throwable> otherFailure) {
        Outcome outcome = run.outcome();
        Optional<Throwable> defect = otherFailure.flatMap(WorkerMain::defectIn);
        if (find.isPresent()) {
            outcome = outcome.withReport(portable(find.get()));
        } else if (defect.isEmpty()
                && otherFailure.isPresent()
                && outcome.runReport().isPresent()
                && !outcome.hasPassed()) {
            // The fault that has failed the test can also fail a framework's cleanup, such as a rollback.
            outcome = outcome.withFailedCleanup();
        } else if (defect.isPresent()
                || (otherFailure.isPresent() && !outcome.hasStartFailed())
                || !outcome.hasBegun()) {
            outcome = Outcome.failedOutside(
                    otherFailure.map(FailureText::beginningOfCause).orElse("the test does not run"));

            if (defect.isPresent()) {
                outcome = outcome.withReport(portable(defect.get()));
            }
        }
        return outcome;
    }

    private void answerRun(Outcome outcome) {
        answer(new WorkerOrders.Executed(
                outcome.with(storesOfRun.get()).with(guard.orElseThrow().take()),
                SkippedTime.takeObstacle(),
                kept.obstacle().orElse(""),
                statics.flatMap(StaticLeftovers::take).orElse(""),
                keptContext.isEmpty() && leftovers.spoilWorker(),
                Bridge.data().takeUnrestored(),
                folders.hasData(),
                stubs.takeUse()));
    }

    /** JUnit wraps the failure of a resource that it closes, or adds it to an earlier failure. */
    private static Optional<Throwable> defectIn(Throwable failure) {
        return Stream.concat(Stream.of(failure), Stream.of(failure.getSuppressed()))
                .flatMap(Causes::of)
                .filter(DefectException.class::isInstance)
                .findFirst();
    }

    private void answer(Serializable answer) {
        alarm.ifPresent(due -> due.cancel(false));
        parent.answer(answer);
        takeOrder();
    }

    /** {@return a copy with only the testkit's own classes, because an exception of the application need not be serializable} */
    private static AssertionError portable(Throwable failure) {
        Throwable report = failure instanceof FindError find ? find.printed() : failure;
        AssertionError copy = new AssertionError(report.getMessage());
        copy.setStackTrace(report.getStackTrace());
        Stream.concat(Causes.of(report).skip(1), Stream.of(report.getSuppressed()))
                .map(other -> other instanceof Note || other instanceof ClusterAtFailure
                        ? other
                        : new Note(Shown.output(other.toString())))
                .forEach(copy::addSuppressed);
        return copy;
    }
}
