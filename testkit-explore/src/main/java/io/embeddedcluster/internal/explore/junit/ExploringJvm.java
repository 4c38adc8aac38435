package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.caller.SelfAttachment;
import io.embeddedcluster.internal.explore.plan.agenda.Suite;
import io.embeddedcluster.internal.explore.run.SetUpPlace;
import io.embeddedcluster.internal.explore.run.kept.KeptContext;
import io.embeddedcluster.internal.explore.run.store.NamedServers;
import io.embeddedcluster.internal.explore.run.store.OpenPorts;
import io.embeddedcluster.internal.explore.run.store.Outside;
import io.embeddedcluster.internal.explore.run.store.OutsideGuard;
import io.embeddedcluster.internal.explore.run.stub.StubLinks;
import io.embeddedcluster.internal.explore.run.worker.StaticLeftovers;
import io.embeddedcluster.internal.explore.run.worker.WorkerPool;
import io.embeddedcluster.internal.explore.setting.LinesOfSeveralTests;
import io.embeddedcluster.internal.explore.summary.overview.NewExplorations;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** All that the explorations of one JVM share. The {@link Bridge} has the only instance. Threading: any thread. */
final class ExploringJvm implements Bridge.Explorations {
    final NewExplorations newExplorations = new NewExplorations();
    final LinesOfSeveralTests linesOfSeveralTests = new LinesOfSeveralTests();
    final SelfAttachment attachment = new SelfAttachment();
    final SwitchUse switchUse = new SwitchUse();
    final ListedFinds listedFinds = new ListedFinds();

    /** By a key that the second JUnit has as a configuration parameter. */
    final Map<String, NestedJunit> nestedRuns = new ConcurrentHashMap<>();

    final AtomicLong nestedRunCount = new AtomicLong();

    /** The guard of the run that the thread executes, or that has started the thread. */
    @SuppressWarnings("ThreadLocalUsage") // The bridge has the only instance.
    final InheritableThreadLocal<OutsideGuard> guardOfThread = new InheritableThreadLocal<>();

    /** Empty outside of a worker. */
    volatile Optional<WorkerMain> worker = Optional.empty();

    volatile Optional<UndeclaredWorld> undeclaredRun = Optional.empty();

    /** A build with several forks starts JUnit again for each class, so its classes cannot share their suite in JUnit's store. */
    volatile boolean sharesSuites;

    /** By the setting for the minutes. */
    final Map<Optional<String>, Suite> suites = new ConcurrentHashMap<>();

    private @Nullable WorkerPool pool;
    private @Nullable OpenPorts earlierPorts;

    private ExploringJvm() {}

    static ExploringJvm get() {
        return (ExploringJvm) Bridge.explorations(ExploringJvm::new);
    }

    synchronized WorkerPool pool() {
        if (pool == null) {
            pool = new WorkerPool();
        }
        return pool;
    }

    /** {@return the ports at the first call, which comes before the first test unless JUnit runs without its listeners} */
    synchronized OpenPorts earlierPorts() {
        if (earlierPorts == null) {
            earlierPorts = OpenPorts.now();
        }
        return earlierPorts;
    }

    Outside outside(NamedServers named) {
        return new Outside(named, named.haveAll() ? new OpenPorts(Map.of(), Set.of()) : earlierPorts());
    }

    @Override
    public Optional<UndeclaredWorld> undeclaredRun() {
        return undeclaredRun;
    }

    @Override
    public Optional<KeptContext> keptContext() {
        return worker.flatMap(WorkerMain::keptContext);
    }

    /** {@return the kept context, if a framework has started its application} */
    Optional<KeptContext> keptApplication() {
        return keptContext().filter(KeptContext::hasApplication);
    }

    /** {@return the watch of the present run's setup} Only a worker has it. */
    Optional<SetUp> setUp() {
        return worker.flatMap(WorkerMain::setUp);
    }

    /** {@return the watch of the static fields} Only a worker has it. */
    Optional<StaticLeftovers> statics() {
        return worker.flatMap(WorkerMain::statics);
    }

    /** {@return the links in front of the stubs of the tests} Only a worker has them. */
    Optional<StubLinks> stubs() {
        return worker.map(WorkerMain::stubs);
    }

    @Override
    public void contextStarts(JoinedWorld world) {
        setUp().ifPresent(setUp -> setUp.offer(SetUpPlace.CONTEXT, () -> world));
    }
}
