package io.embeddedcluster.internal.host.live;

import io.embeddedcluster.internal.edge.Edge;
import io.embeddedcluster.internal.host.Clock;
import io.embeddedcluster.internal.host.Disk;
import io.embeddedcluster.internal.host.Environment;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Machine;
import io.embeddedcluster.internal.host.NodeEnd;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.RandomStreams;
import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.internal.host.UninterruptibleWait;
import io.embeddedcluster.internal.journal.NodeJournal;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One run of a node on its machine.
 *
 * <p>All events and tasks of the node pass {@link #dispatch}. It runs them, keeps them until the end of a pause, or drops them if the run
 * has ended.
 */
final class LiveHost implements Host, Machine.Life {

    /** If this many tasks wait for a paused node, further messages to it are lost. */
    private static final int PAUSED_MESSAGE_LIMIT = 10_000;

    /** A slow node adds up shorter rests, because the operating system cannot wait for less. */
    private static final long LEAST_REST_NANOS = 1_000_000;

    // Reference operating-systems#differences: On Windows, the timers of the testkit fire up to 16 ms late, and its
    // shell scripts need WSL.
    /** Timers of Windows are up to this late. A slow node subtracts such a delay from its next rests. */
    private static final long COARSEST_TIMER_NANOS = 16_000_000;

    private static final Duration ASIDE_END_LIMIT = Duration.ofSeconds(5);

    private final LiveMachine machine;
    private final LiveTimers timers;
    private final LiveNetwork network;
    private final Disk disk;
    private final NodeJournal journal;
    private final RandomStreams randoms;
    private final Deque<Runnable> syncs = new ArrayDeque<>();
    private long lastSyncNanos = Long.MIN_VALUE;
    /** Tasks that arrive while the node is paused or rests. */
    private final Deque<Runnable> waiting = new ArrayDeque<>();

    private final List<Runnable> endActions = new ArrayList<>();
    private boolean isPaused;
    private boolean isResting;
    private double owedRestNanos;
    private volatile boolean over;

    /** The thread that does long work of the node now. */
    private @Nullable Thread aside;

    LiveHost(LiveMachine machine, int run) {
        this.machine = machine;
        this.timers = new LiveTimers(machine.loop(), clock(), this);
        this.network = new LiveNetwork(machine, this);
        // Each run gets new random streams, so that they do not depend on how long earlier runs lasted.
        this.randoms = machine.cluster().randoms().child(machine.name() + "/" + run);
        this.disk = machine.disk().mount(this::executeAfterSync);
        this.journal = machine.cluster().journal().of(name().value());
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
        return timers;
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
    public LiveNetwork network() {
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
    public Environment environment() {
        return LiveEnvironment.now();
    }

    @Override
    public void execute(Runnable task) {
        machine.execute(() -> dispatch(task));
    }

    @Override
    public <T> void workAside(Supplier<T> work, Consumer<T> whenDone) {
        Runnable steps = () -> {
            try {
                T result = work.get();
                comeBack(() -> whenDone.accept(result));
            } catch (Throwable problem) {
                comeBack(() -> taskFailed(problem));
            }
        };
        Thread thread = new Thread(null, steps, "embedded-cluster-" + name(), EventLoops.STACK_BYTES);
        thread.setDaemon(true);
        aside = thread;
        machine.execute(() -> {
            if (!over) {
                thread.start();
            }
        });
    }

    private void comeBack(Runnable first) {
        machine.execute(() -> {
            aside = null;
            waiting.addFirst(first);
            runWaiting();
        });
    }

    boolean worksAside() {
        return aside != null;
    }

    @Override
    public boolean isAbandoned() {
        return over;
    }

    @Override
    public void whenOver(Runnable action) {
        endActions.add(action);
    }

    /** A sync takes no time, unless a fault delays it. Syncs end in the order in which they began. */
    private void executeAfterSync(Runnable ended) {
        syncs.addLast(ended);
        long now = clock().nanos();
        lastSyncNanos = Math.max(lastSyncNanos, now + machine.disk().syncDelay().toNanos());
        if (lastSyncNanos == now) {
            execute(this::endSync);
        } else {
            timers.schedule(Duration.ofNanos(lastSyncNanos - now), this::endSync);
        }
    }

    private void endSync() {
        syncs.removeFirst().run();
    }

    /** Ignores exceptions after the end of the run, because the run may have ended in the middle of an operation. */
    @Override
    public void defect(Throwable problem) {
        if (!over) {
            machine.cluster().defect(name(), problem);
        }
    }

    /** Runs a task of the node now, or after a pause. */
    void dispatch(Runnable task) {
        if (over) {
            return;
        }
        if (isPaused || isResting || worksAside()) {
            waiting.addLast(task);
            return;
        }
        run(task);
    }

    /** As {@link #dispatch}, but drops the task if too many tasks wait already. */
    void dispatchLossy(Runnable task) {
        if (waiting.size() < PAUSED_MESSAGE_LIMIT) {
            dispatch(task);
        }
    }

    private void run(Runnable task) {
        if (machine.slowdowns().isEmpty()) {
            runGuarded(task);
            return;
        }
        long begin = System.nanoTime();
        runGuarded(task);
        long taken = System.nanoTime() - begin;
        machine.slowdowns().forEach(slowdown -> owedRestNanos += slowdown.restAfter(taken));
        if (owedRestNanos >= LEAST_REST_NANOS && !isResting) {
            rest();
        }
    }

    private void rest() {
        machine.slowdowns().forEach(Slowdown::rested);
        isResting = true;
        Duration rest = Duration.ofNanos((long) owedRestNanos);
        long endNanos = System.nanoTime() + rest.toNanos();
        machine.executeAfter(rest, () -> {
            owedRestNanos = -Math.min(System.nanoTime() - endNanos, COARSEST_TIMER_NANOS);
            isResting = false;
            runWaiting();
        });
    }

    private void runWaiting() {
        while (!waiting.isEmpty() && !over && !isPaused && !isResting && !worksAside()) {
            run(waiting.removeFirst());
        }
    }

    private void runGuarded(Runnable task) {
        try {
            task.run();
        } catch (Throwable problem) {
            taskFailed(problem);
        }
    }

    /** As {@link #defect}, for a task that may have left a client without an answer. */
    void taskFailed(Throwable problem) {
        if (!over) {
            machine.cluster().taskFailed(name(), problem);
        }
    }

    @Override
    public void pause() {
        if (!isPaused) {
            isPaused = true;
            machine.sockets().reading(false);
        }
    }

    @Override
    public void resume() {
        if (isPaused) {
            isPaused = false;
            network.restoreReading();
            runWaiting();
        }
    }

    LiveMachine machine() {
        return machine;
    }

    boolean isPaused() {
        return isPaused;
    }

    boolean isOver() {
        return over;
    }

    @Override
    public void end(NodeEnd how) {
        over = true;
        if (aside != null) {
            boolean unusedHasEnded = UninterruptibleWait.onEndOf(aside, ASIDE_END_LIMIT);
        }
        waiting.clear();
        timers.end();
        network.end(how);
        endActions.forEach(Runnable::run);
    }
}
