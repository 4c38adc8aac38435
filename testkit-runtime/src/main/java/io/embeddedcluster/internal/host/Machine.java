package io.embeddedcluster.internal.host;

import io.embeddedcluster.internal.edge.Edge;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The machine of a node. It keeps what survives a restart: the name, the disk, and the rules that a test has installed.
 *
 * <pre>
 *            boot                pause
 *   down ----------&gt; running &lt;---------&gt; paused
 *     ^                |        resume     |
 *     +----------------+-------------------+
 *        crash, power loss, or end
 * </pre>
 *
 * <p>Threading: the node's event loop, except for the accessors.
 *
 * @param <H> one run of the node
 */
public abstract class Machine<H extends Machine.Life & Host> {

    private final NodeName name;
    private final Edge edge;
    private final MachineClock clock;
    private final MemoryDisk disk;
    private int runs;
    private @Nullable H host;

    /**
     * Creates a machine without a running node.
     *
     * @param space the space for its disk
     * @param clock the correct time
     * @param defects receives the exceptions that rules for requests throw
     */
    protected Machine(NodeName name, DiskSpace space, Clock clock, Consumer<Throwable> defects) {
        this.name = name;
        this.clock = new MachineClock(clock);
        this.disk = space.newDisk();
        this.edge = new Edge(defects);
    }

    /** One run of a node, from start to end. */
    public interface Life {

        /** Pauses the node. Its events wait. Does nothing if the node is paused already. */
        void pause();

        /** Ends the pause. The events that arrived during the pause are handled first. */
        void resume();

        /** Ends the run. */
        void end(NodeEnd how);
    }

    /** {@return the name of the node} */
    public final NodeName name() {
        return name;
    }

    /** {@return the node's edge, which survives restarts} */
    public final Edge edge() {
        return edge;
    }

    /** {@return the clock, which can be wrong} */
    public final MachineClock clock() {
        return clock;
    }

    /** {@return the disk, which survives restarts} */
    public final MemoryDisk disk() {
        return disk;
    }

    /** {@return the current run, or null if the node is down} */
    public final @Nullable H host() {
        return host;
    }

    /** {@return whether the node is started; also true if it is paused} */
    public final boolean isRunning() {
        return host != null;
    }

    /**
     * Starts the node with a new host. If the start fails, the node is down.
     *
     * @throws IllegalStateException if the node runs already
     */
    public final void boot(Consumer<Host> program) {
        if (host != null) {
            throw new IllegalStateException(name + " is running already");
        }
        H booted = newRun(++runs);
        host = booted;
        begin(booted, runs, () -> program.accept(booted));
    }

    /** Creates a run. Runs are numbered from 1. */
    protected abstract H newRun(int number);

    /** Runs the first task of a run. */
    protected abstract void begin(H run, int number, Runnable task);

    /** Kills the node: ends all its streams and forgets everything that waits. All written data stays on the disk. */
    public final void crash() {
        end(NodeEnd.KILL);
        disk.crash();
    }

    /** Simulates a power loss: kills the node, and the disk loses everything that was not synced. */
    public final void powerLoss() {
        end(NodeEnd.POWER_LOSS);
        disk.powerLoss();
    }

    /** Stops the node: closes its streams after all data is sent. All written data stays on the disk. */
    public final void end() {
        end(NodeEnd.SHUTDOWN);
        disk.crash();
    }

    /** Ends the run, if there is one, and does not touch the disk. */
    protected final void end(NodeEnd how) {
        H ending = host;
        host = null;
        if (ending != null) {
            ending.end(how);
        }
    }

    /**
     * Empties the disk of a stopped node.
     *
     * @throws IllegalStateException if the node runs
     */
    public final void wipe() {
        if (host != null) {
            throw new IllegalStateException(name + " is running; only the disk of a stopped node can be wiped");
        }
        disk.wipe();
    }

    /** Pauses the node. Its streams stay open. Does nothing if it is down or paused already. */
    public final void pause() {
        if (host != null) {
            host.pause();
        }
    }

    /** Ends the pause. The events that arrived during the pause are handled first. */
    public final void resume() {
        if (host != null) {
            host.resume();
        }
    }
}
