package io.embeddedcluster.internal.host.simulated;

import io.embeddedcluster.internal.edge.Edge;
import io.embeddedcluster.internal.host.Clock;
import io.embeddedcluster.internal.host.Disk;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Machine;
import io.embeddedcluster.internal.host.NodeEnd;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.RandomStreams;
import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.internal.journal.NodeJournal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** One run of a node on its simulated machine. While the node is paused, its events wait. When the run ends, they are dropped. */
final class SimulatedHost implements Host, Machine.Life {

    /** If this many events wait for a paused node, further messages to it are lost. */
    private static final int PAUSED_MESSAGE_LIMIT = 10_000;

    private final SimulatedWorld world;
    private final SimulatedMachine machine;
    private final RandomStreams randoms;
    private final SimulatedNetwork network;
    private final Disk disk;
    private final NodeJournal journal;
    private final RandomGenerator diskRandom;
    private final List<Runnable> endActions = new ArrayList<>();
    private long lastSyncNanos;
    private boolean isOver;
    private @Nullable ArrayDeque<SimulatedEvent> kept;

    SimulatedHost(SimulatedWorld world, SimulatedMachine machine, int run) {
        this.world = world;
        this.machine = machine;
        // Each run gets new random streams, so that they do not depend on how long earlier runs lasted.
        this.randoms = world.randoms().child(machine.name() + "/" + run);
        this.diskRandom = randoms.stream("disk");
        this.network = new SimulatedNetwork(world, machine, this);
        this.disk = machine.disk().mount(this::executeAfterSync);
        this.journal = world.journal().of(machine.name().value());
    }

    @Override
    public NodeName name() {
        return machine.name();
    }

    @Override
    public Clock clock() {
        return machine.clock();
    }

    @Override
    public Timers timers() {
        return (delay, task) -> world.scheduleEvent(world.clock().nanos() + delay.toNanos(), "timer", this, 0, task);
    }

    @Override
    public RandomGenerator random(String stream) {
        return randoms.stream(stream);
    }

    @Override
    public Disk disk() {
        return disk;
    }

    @Override
    public SimulatedNetwork network() {
        return network;
    }

    @Override
    public Edge edge() {
        return machine.edge();
    }

    @Override
    public NodeJournal journal() {
        return journal;
    }

    @Override
    public void execute(Runnable task) {
        dispatch("task", 0, task);
    }

    @Override
    public void whenOver(Runnable action) {
        endActions.add(action);
    }

    /** As in a live host, exceptions after the end of the run are ignored. */
    @Override
    public void defect(Throwable problem) {
        if (!isOver) {
            world.defect(name(), problem);
        }
    }

    /** Schedules a task of the node for the current time, after the events that are already scheduled for it. */
    void dispatch(String kind, long detail, Runnable task) {
        world.scheduleEvent(world.clock().nanos(), kind, this, detail, task);
    }

    /** A sync takes some time. Syncs end in the order in which they began. */
    private void executeAfterSync(Runnable task) {
        DiskConditions conditions = world.disk();
        long duration = diskRandom.nextLong(
                conditions.syncMin().toNanos(), conditions.syncMax().toNanos());
        duration += machine.disk().syncDelay().toNanos();
        lastSyncNanos = Math.max(lastSyncNanos, world.clock().nanos() + duration);
        world.scheduleEvent(lastSyncNanos, "sync", this, 0, task);
    }

    /** {@return whether to skip the event: its run has ended, or the node is paused and the event waits} */
    boolean isOverOrKeeps(SimulatedEvent event) {
        if (isOver) {
            return true;
        }
        if (kept == null) {
            return false;
        }
        if (!event.kind().equals(SimulatedNetwork.MESSAGE) || kept.size() < PAUSED_MESSAGE_LIMIT) {
            kept.add(event);
        }
        return true;
    }

    boolean isOver() {
        return isOver;
    }

    @Override
    public void pause() {
        if (kept == null) {
            kept = new ArrayDeque<>();
        }
    }

    /** The events that waited run before new events of the same time. Otherwise the data of a stream could overtake its beginning. */
    @Override
    public void resume() {
        ArrayDeque<SimulatedEvent> waiting = kept;
        kept = null;
        if (waiting != null) {
            waiting.forEach(event -> world.scheduleEventFirst(event.kind(), this, event.detail(), () -> {
                if (!event.isCancelled()) {
                    event.action().run();
                }
            }));
        }
    }

    @Override
    public void end(NodeEnd how) {
        isOver = true;
        kept = null;
        network.end(how);
        endActions.forEach(Runnable::run);
    }
}
