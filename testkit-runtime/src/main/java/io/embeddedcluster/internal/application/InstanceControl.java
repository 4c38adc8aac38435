package io.embeddedcluster.internal.application;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.live.DiskPolicy;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.host.DiskSpace;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Starts, kills and pauses one instance. Threading: any thread but an event loop. */
final class InstanceControl implements NodeControl {

    private static final Duration START_LIMIT = Duration.ofMinutes(1);
    static final Duration SHUTDOWN_LIMIT = Duration.ofSeconds(30);

    /** A process releases its ports when it dies, but an instance in the JVM only when its threads have ended. */
    private static final Duration RELEASE_LIMIT = Duration.ofSeconds(3);

    private final int id;
    private final ApplicationEngine engine;
    private final LiveNodes live;
    private final NodeSlot<RouteNode> slot;

    /** The starts whose {@code close()} has not returned. */
    private final List<Incarnation> ending = new CopyOnWriteArrayList<>();

    /** The starts whose threads may still run, as those of a client that was never closed. Their ports must not lead anywhere again. */
    private final List<Incarnation> retired = new ArrayList<>();

    private final List<Runnable> endsOfWatches = new ArrayList<>();

    private volatile @Nullable Incarnation incarnation;

    InstanceControl(int id, ApplicationEngine engine, LiveNodes live) {
        this.id = id;
        this.engine = engine;
        this.live = live;
        this.slot = live.add(
                NodeName.of(engine.application().name(), id),
                0,
                new DiskPolicy(DiskSpace.unlimited(), false),
                this::node);
    }

    private RouteNode node(Host host) {
        Incarnation start = incarnation();
        return new RouteNode(
                host, start.routes(), (node, peer) -> engine.callers().add(node, peer, start));
    }

    boolean hasStarted() {
        return incarnation != null;
    }

    /** {@return the last start} */
    Incarnation incarnation() {
        return Objects.requireNonNull(incarnation);
    }

    @Override
    public int id() {
        return id;
    }

    @Override
    public String name() {
        return slot.name().value();
    }

    @Override
    public String address() {
        return LiveNodes.ADDRESS + ":" + slot.address().getPort();
    }

    @Override
    public boolean isRunning() {
        return slot.isRunning();
    }

    @Override
    public boolean isPaused() {
        return slot.isPaused();
    }

    /** Production repeats a start that has failed with an error. So does this method, if a fault was aimed at the start. */
    @Override
    public void start() {
        long beginNanos = System.nanoTime();
        try {
            startOnce();
            boolean unusedWasDisturbed = engine.awaitFaultsSince(beginNanos);
        } catch (InstanceFailure failure) {
            if (!engine.awaitFaultsSince(beginNanos)) {
                throw failure;
            }
            start();
        }
    }

    /** A fault can kill the instance while its factory runs, so this method waits without the lock. */
    private void startOnce() {
        if (engine.servers().stream().anyMatch(member -> !member.systemFaults().hasServers())) {
            Polling.await(
                    name() + " has released its ports",
                    RELEASE_LIMIT,
                    () -> incarnation == null || isRunning() || !incarnation().hasThreads());
        }
        Incarnation next = boot();
        CompletableFuture<AutoCloseable> started = next.begin(engine.factory());
        next.await(name() + " has started", START_LIMIT, started);
        try {
            if (!next.gate().isDead() && started.getNow(null) == null) {
                throw failed(
                        next,
                        new InstanceFailure(
                                "the factory of " + name() + " has not returned within " + DurationText.of(START_LIMIT)
                                        + " (expected: a factory that starts threads, and returns)"));
            }
        } catch (CompletionException problem) {
            throw failed(
                    next,
                    new InstanceFailure(
                            name() + " cannot start", String.valueOf(problem.getCause()), problem.getCause()));
        }
    }

    private synchronized IllegalStateException failed(Incarnation start, IllegalStateException reason) {
        if (!start.gate().isDead()) {
            kill();
        }
        return reason;
    }

    private synchronized Incarnation boot() {
        if (slot.isRunning()) {
            throw new IllegalStateException(name() + " is running already");
        }
        Incarnation next = new Incarnation(
                name(),
                routes(),
                (thread, problem) -> engine.died(name(), "thread " + thread.getName() + " has died", problem),
                own -> new InstanceHandle(engine, this, () -> own));
        incarnation = next;
        next.routes().forEach(route -> endsOfWatches.add(route.shutWithNode(slot)));
        slot.start();
        return next;
    }

    private List<Route> routes() {
        retired.removeIf(earlier -> !ending.contains(earlier) && !earlier.hasThreads());
        List<Integer> taken = retired.stream()
                .flatMap(earlier -> earlier.ports().values().stream())
                .collect(Collectors.toCollection(ArrayList::new));
        List<Route> routes = new ArrayList<>();
        for (ClusterParts member : engine.servers()) {
            engine.callers().watch(member);
            for (ClusterNode node : member.nodes()) {
                if (taken.size() == slot.addresses().size()) {
                    live.addPort(slot, 0);
                }
                int port = slot.addresses().stream()
                        .map(InetSocketAddress::getPort)
                        .filter(free -> !taken.contains(free))
                        .findFirst()
                        .orElseThrow();
                taken.add(port);
                routes.add(new Route(member, node, port));
            }
        }
        return routes;
    }

    @Override
    public synchronized void kill() {
        engine.callers().expire(die());
    }

    synchronized CompletableFuture<?> killUnnoticed(Runnable wait) {
        Incarnation last = die();
        return CompletableFuture.runAsync(
                () -> {
                    wait.run();
                    engine.callers().expire(last);
                },
                task -> engine.inBackground(name(), task));
    }

    private Incarnation die() {
        if (slot.isRunning()) {
            incarnation().die();
        } // first, so that no thread reacts to the end of its connections
        slot.kill();
        return retire();
    }

    /** Stops the effects of the last start, and ends its threads in the background. */
    private Incarnation retire() {
        Incarnation last = incarnation();
        last.die();
        endsOfWatches.forEach(Runnable::run);
        endsOfWatches.clear();
        engine.callers().forget(last);
        ending.add(last);
        retired.add(last);
        engine.inBackground(name(), () -> {
            if (last.force()) {
                ending.remove(last);
            }
        });
        return last;
    }

    @Override
    public void shutdown() {
        Incarnation last = incarnation();
        if (!slot.isResponsive()) {
            throw new IllegalStateException(name() + " is down or paused");
        }
        boolean isInTime = last.await(name() + " has closed", SHUTDOWN_LIMIT, last.close());
        synchronized (this) {
            if (!last.gate().isDead() && isInTime) {
                slot.shutdown();
                retire();
            } else if (!last.gate().isDead()) {
                kill();
            }
        }
    }

    @Override
    public synchronized void pause() {
        slot.pause();
        incarnation().pause();
        engine.callers().expire(incarnation());
    }

    @Override
    public synchronized void resume() {
        slot.resume();
        incarnation().resume();
    }

    /** Begins the end of the instance at the end of the world. The result is done when {@code close()} has ended. */
    CompletableFuture<?> beginToClose() {
        return slot.isResponsive() ? incarnation().close() : CompletableFuture.completedFuture(true);
    }

    /** Ends the instance by force, unless it has ended. */
    synchronized void end() {
        if (slot.isRunning()) {
            slot.kill();
            retire();
        }
    }

    /** {@return whether a start has ignored its end; valid when the background tasks are over} */
    boolean hasThreads() {
        return !ending.isEmpty();
    }

    @Override
    public void powerLoss() {
        throw new UnsupportedOperationException("an instance has no disk");
    }

    @Override
    public void vanish() {
        powerLoss();
    }

    @Override
    public void wipe() {
        powerLoss();
    }
}
