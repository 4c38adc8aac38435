package io.embeddedcluster.internal.application;

import io.embeddedcluster.check.Anomaly;
import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.effect.EffectLog;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.live.LiveEngine;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.host.UninterruptibleWait;
import io.embeddedcluster.world.Application;
import io.embeddedcluster.world.Instance;
import io.embeddedcluster.world.InstanceFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Runs the instances of one application as the nodes of a cluster. So they have the journal, the lanes, the splits and the schedules of any node. */
public final class ApplicationEngine extends LiveEngine {

    /** The name of the anomaly if a thread of an instance has died. */
    public static final String DIED = "instance-failed";

    /**
     * The number of instances of your application that a test can start with
     * {@code World.application(name, count, factory)}. A higher {@code count} causes an
     * {@code IllegalArgumentException}.
     */
    @Limit("Explorations")
    private static final int MOST_INSTANCES = 100;

    /** At the end of the world, an instance has this time to close in order. Then its connections end, and its threads are interrupted. */
    private static final Duration GRACE = Duration.ofMillis(500);

    private final LiveNodes live;
    private final String name;
    private final InstanceFactory factory;
    private final Supplier<List<ClusterParts>> members;
    private final Application application = new Handle();
    private final Callers callers = new Callers();
    private final List<InstanceControl> instances = new CopyOnWriteArrayList<>();
    private final List<Thread> background = new CopyOnWriteArrayList<>();
    private final List<InstanceFailure> unreportedDeaths = new CopyOnWriteArrayList<>();
    private volatile Optional<StartWatcher> startWatcher = Optional.empty();
    private volatile Predicate<InstanceFailure> takesFailureAtClose = failure -> false;

    /**
     * Begins without instances.
     *
     * @param members of the world; the first member keeps the effects
     */
    public ApplicationEngine(String name, long seed, InstanceFactory factory, Supplier<List<ClusterParts>> members) {
        this(new LiveNodes(seed), name, factory, members);
    }

    private ApplicationEngine(
            LiveNodes live, String name, InstanceFactory factory, Supplier<List<ClusterParts>> members) {
        super(live);
        this.live = live;
        this.name = name;
        this.factory = factory;
        this.members = members;
    }

    /** Throws an {@link IllegalArgumentException} if an application cannot have this number of instances. */
    public static void requireCount(int instanceCount) {
        if (instanceCount < 0 || instanceCount > MOST_INSTANCES) {
            throw new IllegalArgumentException(
                    "instances: " + instanceCount + " (expected: 0 to " + MOST_INSTANCES + ")");
        }
    }

    /** Starts the first instances. */
    public Application start(int instanceCount) {
        for (int count = 0; count < instanceCount; count++) {
            application.addInstance();
        }
        live.markUp();
        return application;
    }

    /** {@return the application as the test uses it} */
    public Application application() {
        return application;
    }

    /** {@return the instance that is behind a connection to a node} Threading: any thread. */
    public Optional<Instance> behind(String node, String peer) {
        return callers.behind(node, peer).map(Incarnation::handle);
    }

    /** {@return whether an instance has ever connected to a cluster or link through its own ports} Threading: any thread. */
    public boolean hasReached(ClusterParts member) {
        return member.nodes().stream().anyMatch(node -> callers.hasReached(node.name()));
    }

    /** {@return whether an instance has ever asked a cluster for messages through its own ports} Threading: any thread. */
    public boolean hasConsumedFrom(ClusterParts member) {
        return callers.hasConsumedFrom(member);
    }

    /** {@return the name of an instance that has a thread in a class of these packages at present, or whose process has the address of a member} Threading: any thread. */
    public Optional<String> instanceThatUses(ClusterParts member, List<String> packages) {
        return instances.stream()
                .filter(instance -> instance.hasStarted()
                        && (instance.incarnation().hasAddressOf(member)
                                || instance.incarnation().isInside(packages)))
                .map(InstanceControl::name)
                .findFirst();
    }

    /** {@return whether a client with this id has ever used the ports of an instance} Threading: any thread. */
    public boolean hasClient(String id) {
        return callers.hasClient(id);
    }

    /** {@return the name of an instance that has a thread with this name at present} Threading: any thread. */
    public Optional<String> instanceWithThread(String thread) {
        return instances.stream()
                .filter(instance ->
                        instance.hasStarted() && instance.incarnation().hasThread(thread))
                .map(InstanceControl::name)
                .findFirst();
    }

    /**
     * Kills an instance, and lets the servers keep its sessions and locks for a while.
     *
     * @param wait runs on another thread
     * @return done when the wait has ended, and the servers have given the dead start up
     */
    public static CompletableFuture<?> killUnnoticed(Instance instance, Runnable wait) {
        return ((InstanceHandle) instance).killUnnoticed(wait);
    }

    /** Shows a watcher each later start of an instance. */
    public void watchStarts(StartWatcher watcher) {
        startWatcher = Optional.of(watcher);
    }

    /** As {@link StartWatcher#awaitFaultsSince}. */
    boolean awaitFaultsSince(long nanos) {
        return startWatcher.filter(watcher -> watcher.awaitFaultsSince(nanos)).isPresent();
    }

    InstanceFactory factory() {
        return instance -> {
            startWatcher.ifPresent(watcher -> watcher.starts(instance));
            return factory.start(instance);
        };
    }

    Callers callers() {
        return callers;
    }

    EffectLog log() {
        return members.get().get(0).engine().effects();
    }

    List<ClusterParts> servers() {
        return members.get().stream()
                .filter(member -> !(member.engine() instanceof ApplicationEngine))
                .toList();
    }

    void inBackground(String instance, Runnable task) {
        Thread thread = new Thread(task, "embedded-cluster-end-of-" + instance);
        thread.setDaemon(true);
        background.removeIf(earlier -> earlier.getState() == Thread.State.TERMINATED);
        background.add(thread);
        thread.start();
    }

    void died(String instance, String what, Throwable problem) {
        unreportedDeaths.add(InstanceFailure.ofThread(instance, what, problem));
        journal().record(instance, DIED, what + ": " + problem);
    }

    /** {@return whether a process has ended with an error, and no check has reported this yet} */
    public boolean hasLostProcess() {
        return unreportedDeaths.stream().anyMatch(InstanceFailure::isEndOfProcess);
    }

    /** {@return the deaths of threads since the last call} The caller must report them. */
    public List<InstanceFailure> takeDeaths() {
        List<InstanceFailure> deaths = List.copyOf(unreportedDeaths);
        unreportedDeaths.removeAll(deaths);
        return deaths;
    }

    /**
     * Lets the caller handle a failure that this engine finds when it closes: an unreported death, or a {@code close()} that hangs.
     *
     * @param taker returns whether it has handled the failure; otherwise the engine throws the failure
     */
    public void offerFailureAtClose(Predicate<InstanceFailure> taker) {
        takesFailureAtClose = taker;
    }

    @Override
    public String name() {
        return "application";
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.of(
                NodeCapability.KILL,
                NodeCapability.SHUTDOWN,
                NodeCapability.RESTART,
                NodeCapability.PAUSE,
                NodeCapability.LINK_FAULTS,
                NodeCapability.EVENTS,
                NodeCapability.CHECK);
    }

    /** The faults of the servers disturb the connections of an instance already. */
    @Override
    public boolean suits(FaultKind kind) {
        return !nodes().isEmpty()
                && Set.of(FaultKind.KILL_LEADER, FaultKind.SHUTDOWN, FaultKind.PAUSE)
                        .contains(kind);
    }

    @Override
    public List<NodeControl> nodes() {
        return instances.stream()
                .filter(InstanceControl::hasStarted)
                .<NodeControl>map(instance -> instance)
                .toList();
    }

    @Override
    public CheckResult check() {
        return new CheckResult(
                takeDeaths().stream()
                        .map(death -> new Anomaly(DIED, String.valueOf(death.getMessage())))
                        .toList(),
                instances.size() + " instances of " + name);
    }

    @Override
    protected void closeNodes() {
        boolean wasInterrupted = Thread.interrupted();
        try (callers;
                live) {
            CompletableFuture<?>[] closings =
                    instances.stream().map(InstanceControl::beginToClose).toArray(CompletableFuture<?>[]::new);
            Polling.awaitAny(name + " has closed", GRACE, CompletableFuture.allOf(closings));
            instances.forEach(InstanceControl::end);
            background.forEach(thread -> UninterruptibleWait.onEndOf(thread, Incarnation.FORCE_LIMIT.multipliedBy(2)));
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
        Optional<InstanceFailure> failure = takeDeaths().stream().findFirst().or(this::hangingClose);
        if (failure.isPresent() && !takesFailureAtClose.test(failure.get())) {
            throw failure.get();
        }
    }

    private Optional<InstanceFailure> hangingClose() {
        return instances.stream()
                .filter(InstanceControl::hasThreads)
                .findFirst()
                .map(
                        instance -> new InstanceFailure(
                                "close() of " + instance.name() + " has not returned within "
                                        + DurationText.of(Incarnation.FORCE_LIMIT)
                                        + ", although its threads were interrupted (expected: a close() that ends the threads of the instance)"));
    }

    private final class Handle implements Application {
        @Override
        public String name() {
            return name;
        }

        @Override
        public List<Instance> instances() {
            return instances.stream()
                    .filter(InstanceControl::hasStarted)
                    .map(this::handle)
                    .toList();
        }

        private Instance handle(InstanceControl control) {
            return new InstanceHandle(ApplicationEngine.this, control, control::incarnation);
        }

        @Override
        public Instance instance(int number) {
            if (number < 1 || number > instances.size()) {
                throw new IllegalArgumentException(
                        "instance: " + number + " (expected: 1 to " + instances.size() + ")");
            }
            return handle(instances.get(number - 1));
        }

        @Override
        public Instance addInstance() {
            InstanceControl control;
            synchronized (this) {
                requireOpen();
                requireCount(instances.size() + 1);
                control = new InstanceControl(instances.size() + 1, ApplicationEngine.this, live);
                instances.add(control);
            }
            control.start();
            return handle(control);
        }

        @Override
        public String toString() {
            return name;
        }
    }
}
