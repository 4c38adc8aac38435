package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.explore.junit.WorkerOrders.Execute;
import io.embeddedcluster.internal.explore.junit.WorkerOrders.Executed;
import io.embeddedcluster.internal.explore.run.Outcome;
import io.embeddedcluster.internal.explore.run.Run;
import io.embeddedcluster.internal.explore.run.Runner;
import io.embeddedcluster.internal.explore.run.stub.StubUse;
import io.embeddedcluster.internal.explore.run.way.Workers;
import io.embeddedcluster.internal.explore.run.worker.LibraryClasses;
import io.embeddedcluster.internal.explore.run.worker.WorkerCommand;
import io.embeddedcluster.internal.explore.run.worker.WorkerJvm;
import io.embeddedcluster.internal.explore.run.worker.WorkerLostException;
import io.embeddedcluster.internal.explore.run.worker.WorkerPool;
import io.embeddedcluster.internal.explore.run.worker.WorkerProperties;
import io.embeddedcluster.internal.host.UninterruptibleWait;
import io.embeddedcluster.internal.junit.FailureFile;
import io.embeddedcluster.internal.junit.TestAnnotations;
import io.embeddedcluster.internal.jvm.AgentFit;
import io.embeddedcluster.internal.text.Shown;
import java.io.Serializable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.ReflectionSupport;

/** The workers of one explored test of JUnit. Threading: the thread of the exploration; each open run has a thread that waits for its worker. */
final class JunitWorkers implements Workers {

    /** A build tool can load these classes from its own jars. */
    private static final List<String> OF_JUNIT = List.of(
            "org.junit.platform.launcher.Launcher",
            "org.junit.platform.engine.TestEngine",
            "org.junit.jupiter.engine.JupiterTestEngine");

    private static final Duration ANSWER_LIMIT = Duration.ofMinutes(1);
    private static final int MOST_FRAMES = 30;

    private final WorkerPool pool = ExploringJvm.get().pool();
    private final ExtensionContext context;
    private final WorkerSettings settings;
    private final WorkerOrders.ExploredTest test;
    private final int count;
    private final Deque<WorkerJvm> idle = new ConcurrentLinkedDeque<>();
    private final Set<WorkerJvm> busy = ConcurrentHashMap.newKeySet();
    private final AtomicReference<String> againstJumps = new AtomicReference<>("");
    private final Set<String> unrestored = ConcurrentHashMap.newKeySet();
    private final AtomicReference<String> againstKeeping = new AtomicReference<>("");
    private Optional<AgentFit> agent = Optional.empty();
    private volatile boolean keepsContext;
    private boolean hasSecondWorker;

    /** The workers that have executed a run of this test. */
    private final Set<WorkerJvm> used = ConcurrentHashMap.newKeySet();

    /** Why each run needs a new JVM; empty if it does not. */
    private volatile Optional<String> againstReuse = Optional.empty();

    private List<Runnable> lentPorts = List.of();

    /** In the runs without faults. */
    private volatile StubUse stubs = StubUse.NONE;

    /** Whether a run without faults has left files. */
    private volatile boolean hasLeftFiles;

    /** Whether a run without faults has passed and left no file. A library unpacks its own files only once. */
    private volatile boolean hasPassedWithoutFiles;

    JunitWorkers(ExtensionContext context, WorkerSettings settings, WorkerOrders.ExploredTest test) {
        this.context = context;
        this.settings = settings;
        this.count = settings.count().orElseGet(pool::freeCount);
        this.test = test;
    }

    @Override
    public Optional<String> obstacle() {
        return afterAll().or(() -> Optional.of(agent().againstAgent()).filter(reason -> !reason.isEmpty()));
    }

    // Reference exploration#slower-modes: the test is an `@ExploreTest` in a class with an `@AfterAll` method | in the
    // JVM in which the build runs its tests, because `@AfterAll` may check what all runs have left in static fields. If
    // your method makes no such check, set `embeddedcluster.explore.workers` to get extra JVMs
    /** Such a method can check what all runs have left in static fields. In a worker, it could also destroy a table that later tests need. */
    private Optional<String> afterAll() {
        return Optional.of("the class has an @AfterAll method, which may need all runs in its JVM; if it does not, set "
                        + WorkerSettings.WORKERS)
                .filter(any -> test.keepsClass() && TestAnnotations.hasAfterAll(context));
    }

    private AgentFit agent() {
        agent = agent.or(() -> Optional.of(askFirstWorker()));
        return agent.orElseThrow();
    }

    /** The worker then serves the first run, unless its agent lacks something. */
    private AgentFit askFirstWorker() {
        try {
            WorkerJvm worker = pool.take(command(context, settings.skipsTime()));
            idle.add(worker);
            AgentFit fit = (AgentFit) worker.order(new WorkerOrders.ShowAgent(), question -> "", ANSWER_LIMIT);
            if (!fit.equals(AgentFit.WHOLE)) {
                discard();
            }
            return fit;
        } catch (WorkerLostException lost) {
            // The first run meets the same problem, and reports it.
            discard();
            return AgentFit.WHOLE;
        }
    }

    @Override
    public int count() {
        return count;
    }

    @Override
    public boolean isCountGiven() {
        return settings.count().isPresent();
    }

    @Override
    public boolean maySkipTime() {
        return settings.skipsTime() && agent().againstJumps().isEmpty();
    }

    @Override
    public Runner runner(boolean skipsTime) {
        // The agent cannot lead the connections of a native transport to a link.
        WorkerCommand usual = command(context, skipsTime);
        WorkerCommand command = stubs.hasCalls() ? usual.withoutNativeTransports() : usual;
        return new Runner() {
            @Override
            public CompletableFuture<Outcome> begin(Run run, long seed) {
                return JunitWorkers.this.begin(
                        command,
                        new Execute(test, run, seed, false, keepsContext && againstReuse.isEmpty(), stubs),
                        new CountDownLatch(0));
            }

            @Override
            public List<CompletableFuture<Outcome>> beginTogether(List<? extends Run> runs, long seed) {
                CountDownLatch meeting = new CountDownLatch(runs.size());
                return runs.stream()
                        .map(run -> JunitWorkers.this.begin(
                                command, new Execute(test, run, seed, true, false, stubs), meeting))
                        .toList();
            }
        };
    }

    /** Starts the first worker of a later exploration, unless a worker is idle. */
    static void startEarly(ExtensionContext context) {
        try {
            WorkerSettings settings = WorkerSettings.of(key -> JunitExploration.setting(context, key));
            if (settings.hasWorkers()) {
                WorkerPool pool = ExploringJvm.get().pool();
                pool.giveBack(pool.take(command(context, settings.skipsTime())));
            }
        } catch (WorkerLostException | IllegalArgumentException problem) {
            // The exploration meets the same problem, and reports it.
        }
    }

    private static WorkerCommand command(ExtensionContext context, boolean skipsTime) {
        List<Class<?>> needed = Stream.concat(
                        Stream.of(context.getRequiredTestClass()),
                        OF_JUNIT.stream().flatMap(name -> ReflectionSupport.tryToLoadClass(name).toOptional().stream()))
                .toList();
        return WorkerCommand.of(WorkerMain.class, needed, skipsTime);
    }

    private CompletableFuture<Outcome> begin(WorkerCommand command, Execute order, CountDownLatch meeting) {
        borrowPorts(command);
        CompletableFuture<Outcome> end;
        try {
            WorkerJvm worker = take(command);
            end = CompletableFuture.supplyAsync(() -> executeWithoutLeftover(worker, order, meeting), work -> {
                Thread thread = new Thread(work, "embedded-cluster-run");
                thread.setDaemon(true);
                thread.start();
            });
        } catch (WorkerLostException lost) {
            end = CompletableFuture.completedFuture(Outcome.lost(String.valueOf(lost.getMessage())));
        }
        if (count > 1 && !hasSecondWorker) {
            hasSecondWorker = true;
            startSecondWorker(command);
        }
        return end.whenComplete((outcome, problem) -> meeting.countDown());
    }

    private WorkerJvm take(WorkerCommand command) throws WorkerLostException {
        Optional<WorkerJvm> warm =
                idle.stream().filter(each -> each.command().equals(command)).findFirst();
        WorkerJvm worker = warm.isPresent() && idle.remove(warm.get()) ? warm.get() : pool.take(command);
        busy.add(worker);
        return worker;
    }

    /** The first run must work alone. Meanwhile, the worker of the next run starts, and loads classes. */
    private void startSecondWorker(WorkerCommand command) {
        try {
            WorkerJvm worker = pool.take(command);
            idle.addLast(worker);
            if (worker.isNew()) {
                Serializable unusedAnswer =
                        worker.order(LibraryClasses.ofThisJvm(command), question -> "", ANSWER_LIMIT);
            }
        } catch (WorkerLostException lost) {
            // The first run of this worker meets the same problem, and reports it.
        }
    }

    /** No other test runs beside the exploration of an undeclared cluster. An idle worker of another kind would keep the ports. */
    private void borrowPorts(WorkerCommand command) {
        if (!lentPorts.isEmpty()
                && busy.isEmpty()
                && idle.stream().anyMatch(worker -> !worker.command().equals(command))) {
            discard();
        }
        if (lentPorts.isEmpty() && test.undeclared() != UndeclaredWorld.Mode.IGNORED) {
            lentPorts = Bridge.lasting().lendFixedPorts();
        }
    }

    /** Each try ends a used worker, and a new worker has no leftover. So the tries end. */
    private Outcome executeWithoutLeftover(WorkerJvm first, Execute order, CountDownLatch meeting) {
        Optional<Outcome> outcome = execute(first, order, meeting);
        try {
            while (outcome.isEmpty()) {
                outcome = execute(take(first.command()), order, meeting);
            }
        } catch (WorkerLostException lost) {
            return Outcome.lost(String.valueOf(lost.getMessage()));
        }
        return outcome.get();
    }

    /** {@return empty if the run has met the results of an earlier run in a static field} */
    private Optional<Outcome> execute(WorkerJvm worker, Execute order, CountDownLatch meeting) {
        Duration limit = order.run().limit();
        boolean isUsable = false;
        try {
            Serializable answer = worker.order(order, question -> reply(question, meeting, limit), limit);
            if (answer instanceof WorkerOrders.Hangs hangs) {
                printOutput(order.run(), worker, hangs.stack());
                return Optional.of(Outcome.lost("its test has not ended, although its worker has skipped a long time"));
            }
            Executed executed = (Executed) answer;
            againstJumps.compareAndSet("", executed.obstacle());
            againstKeeping.compareAndSet("", executed.againstKeeping());
            unrestored.addAll(executed.unrestored());
            boolean isUsed = !used.add(worker);
            if (!executed.leftover().isEmpty()) {
                if (isUsed) {
                    avoidLeftover("the static field " + executed.leftover() + " keeps the data of earlier runs", order);
                }
                return Optional.empty();
            }
            if (!order.run().hasFaults()) {
                noteFiles(executed);
                noteStubs(executed.stubs());
            }
            if (executed.outcome().isReported()) {
                System.out.print(
                        FailureFile.writeOutput(context, order.run().name(), String.join("\n", worker.output())));
            } else if (executed.outcome().report().isPresent()) {
                printOutput(order.run(), worker, List.of());
            }
            isUsable = againstReuse.isEmpty()
                    && !executed.isSpoiled()
                    && executed.outcome().leavesWorkerUsable(order.run());
            return Optional.of(executed.outcome());
        } catch (WorkerLostException lost) {
            printOutput(order.run(), worker, List.of());
            return Optional.of(Outcome.lost(String.valueOf(lost.getMessage())));
        } finally {
            if (busy.remove(worker) && isUsable) {
                idle.addFirst(worker);
            } else {
                pool.end(List.of(worker));
            }
        }
    }

    /** The field can refer to a bean. Then a new context is enough. */
    private void avoidLeftover(String reason, Execute order) {
        if (order.keepsContext()) {
            keepsContext = false;
            againstKeeping.compareAndSet("", reason);
        } else {
            useEachOnce(Optional.of(reason));
        }
    }

    private synchronized void noteStubs(StubUse ofRun) {
        stubs = stubs.plus(ofRun);
    }

    private void noteFiles(Executed executed) {
        if (executed.hasTemporaryFiles()) {
            hasLeftFiles = true;
        } else if (executed.outcome().hasPassed()) {
            hasPassedWithoutFiles = true;
        }
    }

    private Serializable reply(Serializable question, CountDownLatch meeting, Duration limit) {
        if (question instanceof WorkerOrders.Parameter parameter) {
            return new ArrayList<>(
                    context.getConfigurationParameter(parameter.key()).stream().toList());
        }
        meeting.countDown();
        return UninterruptibleWait.on(meeting, limit);
    }

    private static void printOutput(Run run, WorkerJvm worker, List<StackTraceElement> stack) {
        List<String> lines = Stream.concat(
                        worker.output().stream(),
                        stack.stream().limit(MOST_FRAMES).map(frame -> "\tat " + frame))
                .toList();
        if (!lines.isEmpty()) {
            System.out.println("The last output of the worker in the run \"" + Shown.line(run.name()) + "\":\n"
                    + Shown.output(String.join("\n", lines)));
        }
    }

    @Override
    public void keepContexts() {
        keepsContext = settings.keepsContext();
    }

    @Override
    public void useEachOnce(Optional<String> reason) {
        againstReuse = reason;
    }

    @Override
    public List<String> remarks() {
        return Stream.of(
                        remark(
                                "The workers cannot skip idle time",
                                agent.orElse(AgentFit.WHOLE).againstJumps()),
                        remark("The workers could not skip all idle time", againstJumps.get()),
                        remark("Each case needs a new application context", againstKeeping.get()),
                        againstReuse.stream()
                                .map(reason -> "Each case needs a new JVM, because " + reason
                                        + ". For more cases, reset this state in a @BeforeEach method."),
                        stubs.remarks().stream().sorted())
                .flatMap(some -> some)
                .toList();
    }

    private static Stream<String> remark(String fact, @Nullable String reason) {
        return Stream.ofNullable(reason).filter(text -> !text.isEmpty()).map(text -> fact + ", because " + text + ".");
    }

    @Override
    public List<String> unrestored() {
        return List.copyOf(unrestored);
    }

    @Override
    public boolean differFromOwnJvm() {
        return (hasLeftFiles && !hasPassedWithoutFiles)
                || WorkerProperties.differ()
                || stubs.hasCalls()
                || againstReuse.isPresent();
    }

    @Override
    public void discard() {
        List<WorkerJvm> all = Stream.concat(idle.stream(), busy.stream()).toList();
        idle.clear();
        busy.clear();
        pool.end(all);
        List<Runnable> returns = lentPorts;
        lentPorts = List.of();
        returns.forEach(Runnable::run);
    }

    @Override
    public void keep() {
        for (WorkerJvm worker = idle.poll(); worker != null; worker = idle.poll()) {
            try {
                Serializable unusedAnswer = worker.order(
                        new WorkerOrders.EndTest(),
                        question -> reply(question, new CountDownLatch(0), ANSWER_LIMIT),
                        ANSWER_LIMIT);
                pool.giveBack(worker);
            } catch (WorkerLostException lost) {
                pool.end(List.of(worker));
            }
        }
    }
}
