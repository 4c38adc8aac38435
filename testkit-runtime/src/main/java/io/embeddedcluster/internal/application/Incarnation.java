package io.embeddedcluster.internal.application;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.host.UnpausedTime;
import io.embeddedcluster.internal.jvm.SkippedTime;
import io.embeddedcluster.world.Instance;
import io.embeddedcluster.world.InstanceFactory;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One start of an instance, until its threads have ended. Threading: any thread but an event loop; the accessors on any thread. */
final class Incarnation {

    private static final Duration BETWEEN_INTERRUPTS = Duration.ofMillis(20);

    /** The other threads get so many interrupts for each interrupt of {@code close()}, which usually waits for them before it closes the clients. */
    private static final int INTERRUPTS_BEFORE_CLOSE = 5;

    /** Each client that waits for its servers can cost one call of {@code close()}. */
    private static final int MOST_CLOSE_CALLS = 5;

    /** A client that no thread closes stays for ever. */
    private static final Duration OWNERS_LIMIT = Duration.ofSeconds(1);

    private static final String CLOSE = "close";

    /** How long the threads of an instance may ignore interrupts. */
    static final Duration FORCE_LIMIT = Duration.ofSeconds(10);

    private final List<Route> routes;
    private final Map<String, Integer> ports;
    private final Map<String, String> properties = new LinkedHashMap<>();
    private final Gate gate;
    private final InstanceThreads threads;
    private final Instance handle;
    private final CompletableFuture<AutoCloseable> started = new CompletableFuture<>();
    private final CompletableFuture<Boolean> death = new CompletableFuture<>();
    private @Nullable CompletableFuture<?> closed;

    Incarnation(
            String instance,
            List<Route> routes,
            BiConsumer<Thread, Throwable> whenDied,
            Function<Incarnation, Instance> handleOf) {
        this.routes = routes;
        this.gate = new Gate(instance);
        this.threads = new InstanceThreads(instance, whenDied);
        this.ports = Route.portsOf(routes);
        routes.stream()
                .map(Route::member)
                .distinct()
                .map(ClusterParts::addresses)
                .forEach(addresses -> addresses
                        .properties(ports)
                        .forEach((key, value) -> properties.put(addresses.keyPrefix() + key, value)));
        this.handle = handleOf.apply(this);
    }

    List<Route> routes() {
        return routes;
    }

    /** {@return the port of each door, by the name of its node} */
    Map<String, Integer> ports() {
        return ports;
    }

    Map<String, String> properties() {
        return properties;
    }

    /** {@return whether a thread is in a class of these packages at present} */
    boolean isInside(List<String> packages) {
        return threads.ownFrames().anyMatch(frame -> packages.stream().anyMatch(frame.getClassName()::startsWith));
    }

    boolean hasThread(String name) {
        return threads.hasThread(name);
    }

    /** {@return whether the start is a process that has got the address of a node of this cluster or link} */
    boolean hasAddressOf(ClusterParts member) {
        return process().stream()
                .anyMatch(process ->
                        member.nodes().stream().map(ClusterNode::address).anyMatch(process::hasGot));
    }

    Gate gate() {
        return gate;
    }

    /** {@return the instance as its factory sees it} */
    Instance handle() {
        return handle;
    }

    /** {@return the result of the factory} */
    CompletableFuture<AutoCloseable> begin(InstanceFactory factory) {
        CompletableFuture<?> unusedResult = threads.run(
                        "start", () -> Objects.requireNonNull(factory.start(handle), "the result of the factory"))
                .whenComplete((made, problem) -> {
                    if (problem == null) {
                        started.complete(made);
                    } else {
                        started.completeExceptionally(problem);
                    }
                });
        return started;
    }

    /** Begins to close the application, unless this has begun already. The result is done when {@code close()} has returned. */
    synchronized CompletableFuture<?> close() {
        threads.ignoreDeaths();
        if (closed == null) {
            closed = callClose();
        }
        return closed;
    }

    private CompletableFuture<?> callClose() {
        return started.exceptionally(notStarted -> () -> {})
                .thenCompose(application -> threads.run(CLOSE, () -> {
                    application.close();
                    return true;
                }));
    }

    /** Stops all effects at once. */
    void die() {
        threads.ignoreDeaths();
        gate.set(Gate.State.DEAD);
        process().ifPresent(InstanceProcess::kill);
        death.complete(true);
    }

    /** Returns whether a step of this start has ended in time, or the start has died. */
    boolean await(String what, Duration limit, CompletableFuture<?> step) {
        return Polling.awaitAny(what, limit, step, death);
    }

    void pause() {
        gate.set(Gate.State.PAUSED);
        process().ifPresent(process -> process.signal("STOP"));
    }

    void resume() {
        process().ifPresent(process -> process.signal("CONT"));
        gate.set(Gate.State.OPEN);
    }

    private Optional<InstanceProcess> process() {
        return Optional.ofNullable(started.isCompletedExceptionally() ? null : started.getNow(null))
                .filter(InstanceProcess.class::isInstance)
                .map(InstanceProcess.class::cast);
    }

    boolean hasThreads() {
        return threads.activeCount() > 0;
    }

    /**
     * Closes the application, and interrupts its threads meanwhile. An interrupt can end {@code close()} before it has closed all clients. If a
     * harmful thread is left then, this method calls {@code close()} again. Returns whether the first call has returned in time.
     */
    boolean force() {
        long deadlineNanos = UnpausedTime.nanos() + FORCE_LIMIT.toNanos();
        CompletableFuture<?> first = close();
        boolean isCutShort = interruptUntilDone(first, deadlineNanos);
        for (int count = 1; isCutShort && count < MOST_CLOSE_CALLS && hasHarmfulThread(); count++) {
            isCutShort = interruptUntilDone(callClose(), deadlineNanos);
        }
        interruptOwnersOfClients();
        return first.isDone();
    }

    /** A second call of {@code close()} can surprise an application, so idle threads justify it only in a worker, where they would pile up. */
    private boolean hasHarmfulThread() {
        return SkippedTime.isOn() ? threads.hasThreadBeside(CLOSE) : threads.hasIoThread();
    }

    /** A thread can close its own clients after {@code close()} has returned, as in Kafka Streams. Each of these clients waits for its servers. */
    private void interruptOwnersOfClients() {
        boolean unusedAreLeft = Polling.askEvery(
                BETWEEN_INTERRUPTS,
                threads.getName() + " has closed its clients",
                OWNERS_LIMIT,
                () -> threads.hasIoThread() && threads.interruptBeside(CLOSE),
                areLeft -> !areLeft);
    }

    /** {@return whether the call of {@code close()} has ended, and was interrupted before} */
    private boolean interruptUntilDone(CompletableFuture<?> closing, long deadlineNanos) {
        boolean wasInterrupted = false;
        for (int round = 1; deadlineNanos - UnpausedTime.nanos() > 0; round++) {
            boolean isDone = Polling.awaitAny(threads.getName() + " has ended", BETWEEN_INTERRUPTS, closing);
            threads.interruptBeside(CLOSE);
            if (isDone) {
                return wasInterrupted;
            }
            if (round % INTERRUPTS_BEFORE_CLOSE == 0) {
                wasInterrupted |= threads.interruptTask(CLOSE);
            }
        }
        return false;
    }
}
