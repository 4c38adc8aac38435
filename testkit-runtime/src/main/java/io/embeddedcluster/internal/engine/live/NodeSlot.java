package io.embeddedcluster.internal.engine.live;

import io.embeddedcluster.internal.edge.Edge;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Link;
import io.embeddedcluster.internal.host.MemoryDisk;
import io.embeddedcluster.internal.host.NodeCrash;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.UninterruptibleWait;
import io.embeddedcluster.internal.host.live.AcceptPolicy;
import io.embeddedcluster.internal.host.live.LiveMachine;
import io.embeddedcluster.internal.host.live.LiveStream;
import io.embeddedcluster.internal.host.live.PortReservation;
import io.embeddedcluster.internal.host.live.ServerCertificate;
import io.embeddedcluster.internal.host.live.TlsPolicy;
import io.embeddedcluster.internal.journal.Wakeups;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The place of one node in a cluster, whether the node runs or not.
 *
 * <pre>
 *              start              pause
 *   DOWN ------------&gt; RUNNING &lt;---------&gt; PAUSED
 *     ^                   |       resume      |
 *     +-------------------+-------------------+
 *        kill, powerLoss, vanish; from RUNNING also shutdown
 * </pre>
 *
 * <p>Threading: any thread but an event loop. Calls return when the change is made. Changes run one after another: a start after a kill
 * waits until the port is free. Only {@link #shutdown} lets other changes run while it waits for the node to hand over its leaderships, so
 * a kill can end this wait early. An interrupt also ends this wait, but it does not interrupt a change.
 *
 * @param <P> the code of the node
 */
public final class NodeSlot<P extends NodeProgram> {

    /** How long an event loop may take to answer. Event loops are slow only if the whole machine is slow. */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(30);

    /** How long the node may take to hand over its leaderships. After this time, the node ends anyway. */
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

    private static final String PORT_IS_TAKEN = "; another program has taken the port while the node was down";

    private enum State {
        DOWN,
        RUNNING,
        PAUSED
    }

    private final LiveMachine machine;
    private final DiskPolicy diskPolicy;
    private final Function<Host, P> program;
    private final Consumer<String> journal;
    private final Object transitions = new Object();
    private volatile State state = State.DOWN;
    private volatile @Nullable P running;
    private @Nullable String refusal;
    private Runnable whenDown = () -> {};
    /** Whether the node has ended, but the operating system may still accept connections on its port. */
    private volatile boolean mayStillListen;

    NodeSlot(LiveMachine machine, DiskPolicy diskPolicy, Function<Host, P> program, Consumer<String> journal) {
        this.machine = machine;
        this.diskPolicy = diskPolicy;
        this.program = program;
        this.journal = journal;
    }

    /** {@return the node's name} */
    public NodeName name() {
        return machine.name();
    }

    /** {@return the address for clients, also while the node is down} */
    public InetSocketAddress address() {
        return machine.address();
    }

    /** {@return the addresses of all ports for clients; the first one is {@link #address()}} */
    public List<InetSocketAddress> addresses() {
        return machine.addresses();
    }

    /** {@return the node's edge, whether the node runs or not} */
    public Edge edge() {
        return machine.edge();
    }

    /** {@return the node's disk, whether the node runs or not} */
    MemoryDisk disk() {
        return machine.disk();
    }

    DiskPolicy diskPolicy() {
        return diskPolicy;
    }

    /** Decides whether the clients of the port with this position in {@link #addresses()} use TLS, from the next start of the node. */
    public void useTls(int portIndex, TlsPolicy policy) {
        machine.useTls(portIndex, policy);
    }

    boolean hasCertificate() {
        return machine.hasCertificate();
    }

    void show(ServerCertificate certificate) {
        machine.show(certificate);
    }

    void withdraw(ServerCertificate certificate) {
        machine.withdraw(certificate);
    }

    /** {@return whether the node is up; a paused node is up} */
    public boolean isRunning() {
        return state != State.DOWN && !machine.isClosed();
    }

    /** {@return whether the node is up, but frozen} */
    public boolean isPaused() {
        return state == State.PAUSED;
    }

    /** {@return whether the node is up and not frozen} */
    public boolean isResponsive() {
        return state == State.RUNNING;
    }

    /** {@return whether the node is up and not frozen, but its process is not ready yet} */
    boolean isBooting() {
        P present = running;
        return isResponsive() && present != null && present.isBooting();
    }

    /**
     * Starts the node.
     *
     * @throws IllegalStateException if the node runs, if the data on its disk does not allow a start, or if the cluster is closed
     * @throws EngineException if the port cannot be opened, or if the node fails while it starts; the node is then down
     */
    public void start() {
        synchronized (transitions) {
            if (mayStillListen) { // the node has vanished, or a fault has ended it and no call has waited
                machine.execute(machine::endSilence);
                awaitFreePort();
            }
            try {
                onLoop("start " + name(), () -> {
                    require(!machine.isClosed(), "is of a cluster that is closed");
                    require(state == State.DOWN, "is running already");
                    require(refusal == null, refusal);
                    boot();
                    return null;
                });
            } catch (EngineException e) {
                awaitFreePort();
                throw e;
            }
            awaitPorts(new CountDownLatch(0));
        }
    }

    private void boot() {
        journal.accept("start");
        AtomicReference<Throwable> failure = new AtomicReference<>();
        try {
            machine.boot(host -> {
                try {
                    P fresh = program.apply(host);
                    running = fresh;
                    fresh.start();
                } catch (NodeCrash byFault) {
                    failure.set(byFault);
                } catch (Throwable problem) {
                    failure.set(problem);
                    throw problem; // the machine records it as a defect of the cluster
                }
            });
        } catch (UncheckedIOException e) {
            journal.accept("start-failed");
            String reason = PortReservation.isTaken(e) ? PORT_IS_TAKEN : "";
            throw new EngineException(e.getMessage() + reason, e);
        }
        state = State.RUNNING;
        if (failure.get() != null) {
            down("start-failed", machine::crash);
            throw new EngineException(name() + " cannot start: " + failure.get(), failure.get());
        }
    }

    /** Ends the node as {@code kill -9} does. The data that it wrote to disk is kept, synced or not. */
    public void kill() {
        end("kill", machine::crash);
    }

    /** Kills the node after the current task of its event loop, unless the node is down by then. Threading: any thread. */
    void killNext() {
        machine.execute(() -> {
            if (state != State.DOWN) {
                down("kill", machine::crash);
            }
        });
    }

    /**
     * Ends the node in the middle of its work. Threading: the node's event loop.
     *
     * @param losesPower whether the node loses the data that it has not synced
     * @param reason the reason for the exception of {@link #start}, if the node was just starting
     * @return an exception that the caller must throw, so that the code of the node stops
     */
    public NodeCrash endNow(boolean losesPower, String reason) {
        if (state != State.DOWN) {
            down(losesPower ? "power-loss" : "kill", losesPower ? machine::powerLoss : machine::crash);
        }
        return new NodeCrash(reason);
    }

    /** Ends the node as a loss of power does. The data that was not synced to disk is lost. */
    public void powerLoss() {
        end("power-loss", machine::powerLoss);
    }

    /** As {@link #powerLoss}, but no peer gets an answer until the node starts again. */
    public void vanish() {
        synchronized (transitions) {
            turnAway(AcceptPolicy.IGNORE, true);
            try {
                onLoop("let " + name() + " vanish", () -> {
                    require(state != State.DOWN, "is down already");
                    down("vanish", machine::vanish);
                    return null;
                });
            } catch (IllegalStateException isDown) {
                turnAway(AcceptPolicy.IGNORE, false);
                throw isDown;
            }
        }
    }

    private void end(String verb, Runnable how) {
        synchronized (transitions) {
            onLoop(verb + " " + name(), () -> {
                machine.acceptWaitingClients();
                require(state != State.DOWN, "is down already");
                down(verb, how);
                return null;
            });
            awaitFreePort();
        }
    }

    private void down(String verb, Runnable how) {
        journal.accept(verb);
        refusal = running == null ? null : running.refusalToStartAgain();
        whileRunning(NodeProgram::ended);
        running = null;
        state = State.DOWN;
        mayStillListen = true;
        how.run();
        whenDown.run();
        whenDown = () -> {};
    }

    /**
     * Stops the node in order: it hands over its leaderships first. If this takes too long, for example because no other node runs, the
     * node ends nevertheless.
     *
     * @throws EngineException if the thread is interrupted while it waits; the node has then ended without handing over everything, and the
     *     thread stays interrupted
     */
    public void shutdown() {
        CountDownLatch done = new CountDownLatch(1);
        Runnable finish = () -> {
            done.countDown();
            Wakeups.raise();
        };
        P ending = onLoop("shut down " + name(), () -> {
            require(state == State.RUNNING, "is " + state.name().toLowerCase(Locale.ROOT));
            journal.accept("shutdown");
            P present = program();
            whenDown = finish;
            present.shutdown(finish);
            return present;
        });
        try {
            // A node of a closed cluster hands over nothing more.
            if (!Polling.await(
                    name() + " has shut down", SHUTDOWN_TIMEOUT, () -> done.getCount() == 0 || machine.isClosed())) {
                journal.accept("shutdown-timed-out");
            }
        } catch (EngineException e) {
            journal.accept("shutdown-interrupted");
            throw new EngineException(
                    "interrupted while " + name() + " handed over its leaderships; the node has ended nevertheless", e);
        } finally {
            endInOrder(ending);
        }
    }

    @SuppressWarnings("ReferenceEquality") // only the same object counts
    private void endInOrder(P ending) {
        synchronized (transitions) {
            boolean hasEnded = onLoop("end " + name(), () -> {
                if (running != ending) {
                    return false; // the node was killed meanwhile, and may run again
                }
                down("stopped", machine::end);
                return true;
            });
            if (hasEnded) {
                awaitFreePort();
            }
        }
    }

    // Without this wait, a start that follows at once could find the node's own port taken.
    private void awaitFreePort() {
        CountDownLatch free = new CountDownLatch(1);
        machine.afterClosing(free::countDown);
        awaitPorts(free);
        mayStillListen = false;
    }

    /** Freezes the node as SIGSTOP does: its connections stay open, the node does nothing, and time passes. */
    public void pause() {
        synchronized (transitions) {
            onLoop("pause " + name(), () -> {
                require(state == State.RUNNING, "is " + state.name().toLowerCase(Locale.ROOT));
                journal.accept("pause");
                state = State.PAUSED;
                machine.pause();
                whileRunning(NodeProgram::paused);
                return null;
            });
        }
    }

    /** Lets a paused node go on. */
    public void resume() {
        synchronized (transitions) {
            onLoop("resume " + name(), () -> {
                require(state == State.PAUSED, "is not paused");
                journal.accept("resume");
                state = State.RUNNING;
                machine.resume();
                whileRunning(NodeProgram::resumed);
                return null;
            });
        }
    }

    /** Deletes all data on the disk of a stopped node. */
    public void wipe() {
        synchronized (transitions) {
            onLoop("wipe " + name(), () -> {
                require(state == State.DOWN, "is running; only the disk of a stopped node can be wiped");
                journal.accept("wipe");
                machine.wipe();
                refusal = null;
                return null;
            });
        }
    }

    /**
     * Begins or ends a fault that makes new connections of clients fail. The fault stays when the node restarts.
     *
     * @param begins true to begin the fault, false to end it
     */
    void turnAway(AcceptPolicy how, boolean begins) {
        synchronized (transitions) {
            CountDownLatch done = new CountDownLatch(1);
            machine.execute(() -> machine.turnAway(how, begins, done::countDown));
            awaitPorts(done);
        }
    }

    /** Waits for a change of the ports of this node, and then for the ports of the instances that lead here. */
    void awaitPorts(CountDownLatch changed) {
        await(changed, "open or close the ports of " + name());
        await(machine.refusal().lastChange(), "open or close the ports that lead to " + name());
    }

    /** Refuses clients while the server has not opened its port, or accepts them again. Threading: the node's loop, or before its first start. */
    public void shutPorts(boolean areShut, Runnable done) {
        machine.shutPorts(areShut, done);
    }

    /** As {@link #shutPorts} for the port with this number. */
    public void shutPort(int number, boolean isShut, Runnable done) {
        machine.execute(() -> machine.shutPort(number, isShut, done));
    }

    /** {@return the machine of the node} */
    public LiveMachine machine() {
        return machine;
    }

    /** Disturbs each connection on which this node sends over a link, and returns their number. */
    int onStreams(Link outgoing, Consumer<LiveStream> fault) {
        return onLoop("disturb connections over " + outgoing.name(), () -> machine.onStreams(outgoing, fault));
    }

    /**
     * Asks the running node a question on its event loop.
     *
     * @return the answer; empty if the node is down or paused, does long work on another thread, or has only begun to start
     */
    public <T> Optional<T> ask(String what, Function<P, T> question) {
        return onLoop(what, () -> {
            P present = running;
            return state == State.RUNNING && present != null && !machine.worksAside()
                    ? Optional.of(question.apply(present))
                    : Optional.<T>empty();
        });
    }

    /**
     * Waits until a removed crash fault has taken effect. The fault may have fired just before its removal. The caller must then see that
     * the node is down.
     */
    void settle() {
        onLoop("finish the current task of " + name(), () -> true); // this task may call killNext
        onLoop("finish the next task of " + name(), () -> true);
    }

    private void whileRunning(Consumer<P> event) {
        if (running != null) {
            event.accept(running);
        }
    }

    private P program() {
        P present = running;
        if (present == null) {
            throw new IllegalStateException(name() + " has not started yet");
        }
        return present;
    }

    private void require(boolean condition, @Nullable String problem) {
        if (!condition) {
            throw new IllegalStateException(name() + " " + problem);
        }
    }

    private <T> T onLoop(String what, Supplier<T> action) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        CountDownLatch answered = new CountDownLatch(1);
        machine.execute(() -> {
            try {
                answer.complete(action.get());
            } catch (Throwable problem) {
                answer.completeExceptionally(problem);
            }
            answered.countDown();
        });
        await(answered, what);
        try {
            return answer.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof EngineException failure) {
                throw new EngineException(String.valueOf(failure.getMessage()), failure);
            }
            if (e.getCause() instanceof IllegalStateException misuse) {
                throw new IllegalStateException(misuse.getMessage(), misuse);
            }
            throw new IllegalStateException("cannot " + what, e.getCause());
        }
    }

    private static void await(CountDownLatch answered, String what) {
        if (!UninterruptibleWait.on(answered, ANSWER_LIMIT)) {
            throw new EngineException("no event loop could " + what + " within " + ANSWER_LIMIT.toSeconds() + " s");
        }
    }
}
