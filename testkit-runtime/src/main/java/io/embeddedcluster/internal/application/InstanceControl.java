package io.embeddedcluster.internal.application;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.live.DiskPolicy;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.host.DiskSpace;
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
    private final NodeSlot<InstanceNode> slot;

    /** The starts whose {@code close()} has not returned. */
    private final List<Life> ending = new CopyOnWriteArrayList<>();

    /** The starts whose threads may still run, as those of a client that was never closed. Their ports must not lead anywhere again. */
    private final List<Life> retired = new ArrayList<>();

    private final List<Runnable> endsOfWatches = new ArrayList<>();

    private volatile @Nullable Life life;

    InstanceControl(int id, ApplicationEngine engine, LiveNodes live) {
        this.id = id;
        this.engine = engine;
        this.live = live;
        this.slot = live.add(
                NodeName.of(engine.application().name(), id),
                0,
                new DiskPolicy(DiskSpace.unlimited(), false),
                host -> new InstanceNode(host, life(), engine.callers()));
    }

    boolean hasStarted() {
        return life != null;
    }

    /** {@return the last start} */
    Life life() {
        return Objects.requireNonNull(life);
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

    /** A fault can kill the instance while its factory runs, so this method waits without the lock. */
    @Override
    public void start() {
        if (engine.servers().stream().anyMatch(member -> !member.production().hasServers())) {
            Polling.await(
                    name() + " has released its ports",
                    RELEASE_LIMIT,
                    () -> life == null || isRunning() || !life().hasThreads());
        }
        Life next = boot();
        CompletableFuture<AutoCloseable> started = next.begin(engine.factory());
        next.await(name() + " has started", START_LIMIT, started);
        try {
            if (!next.gate().isDead() && started.getNow(null) == null) {
                throw failed(
                        next,
                        new InstanceFailure(
                                "the factory of " + name() + " has not returned within " + START_LIMIT
                                        + " (expected: a factory that starts threads, and returns)",
                                null));
            }
        } catch (CompletionException problem) {
            throw failed(
                    next, new InstanceFailure(name() + " cannot start: " + problem.getCause(), problem.getCause()));
        }
    }

    private synchronized IllegalStateException failed(Life start, IllegalStateException reason) {
        if (!start.gate().isDead()) {
            kill();
        }
        return reason;
    }

    private synchronized Life boot() {
        if (slot.isRunning()) {
            throw new IllegalStateException(name() + " is running already");
        }
        Life next = new Life(
                name(),
                doors(),
                (thread, problem) -> engine.died(name(), "thread " + thread.getName() + " has died", problem),
                own -> new InstanceHandle(engine, this, () -> own));
        life = next;
        next.doors().forEach(this::shutWithItsNode);
        slot.start();
        return next;
    }

    private void shutWithItsNode(Door door) {
        door.member().production().refusal(door.node().name()).ifPresent(refusal -> {
            endsOfWatches.add(refusal.watch(refuses -> slot.shutPort(door.port(), refuses)));
            endsOfWatches.add(() -> slot.shutPort(door.port(), false));
        });
    }

    private List<Door> doors() {
        retired.removeIf(earlier -> !ending.contains(earlier) && !earlier.hasThreads());
        List<Integer> taken = retired.stream()
                .flatMap(earlier -> earlier.ports().values().stream())
                .collect(Collectors.toCollection(ArrayList::new));
        List<Door> doors = new ArrayList<>();
        for (ClusterParts member : engine.servers()) {
            engine.callers().watch(member);
            for (ClusterNode node : member.cluster().nodes()) {
                if (taken.size() == slot.addresses().size()) {
                    live.addPort(slot, 0);
                }
                int port = slot.addresses().stream()
                        .map(InetSocketAddress::getPort)
                        .filter(free -> !taken.contains(free))
                        .findFirst()
                        .orElseThrow();
                taken.add(port);
                doors.add(new Door(member, node, port));
            }
        }
        return doors;
    }

    @Override
    public synchronized void kill() {
        if (slot.isRunning()) {
            life().die();
        } // first, so that no thread reacts to the end of its connections
        slot.kill();
        Life last = retire();
        engine.callers().expire(last);
    }

    /** Stops the effects of the last start, and ends its threads in the background. */
    private Life retire() {
        Life last = life();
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
        Life last = life();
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
        life().pause();
        engine.callers().expire(life());
    }

    @Override
    public synchronized void resume() {
        slot.resume();
        life().resume();
    }

    /** Begins the end of the instance at the end of the world. The result is done when {@code close()} has ended. */
    CompletableFuture<?> beginToClose() {
        return slot.isResponsive() ? life().close() : CompletableFuture.completedFuture(true);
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
