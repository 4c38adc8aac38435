package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.source.TestStack;
import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Watches the thread of a test with faults. It notes when the test leaves each of its lines, because a test can close its application for a long time after
 * its failure. It interrupts only a test that must not go on. Threading: any thread.
 */
final class TestThread implements AutoCloseable {
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(250);

    /** The test gets this time to close its resources before the next interrupt. */
    private static final Duration BETWEEN_INTERRUPTS = Duration.ofSeconds(5);

    private final Thread test = Thread.currentThread();
    private final Runnable stop;

    /** When the test has left a line for the last time, as {@link System#nanoTime} has it. */
    private final NavigableMap<Integer, Long> leftNanos = new TreeMap<>();

    private OptionalInt line = OptionalInt.empty();
    private OptionalLong interruptNanos = OptionalLong.empty();
    private StackTraceElement[] place = {};
    private boolean isClosed;
    private boolean isHeld;
    private boolean staysInLine;

    /** Watches the present thread. */
    TestThread(Engine engine, BooleanSupplier mustEnd) {
        this(round -> engine.repeat("watchdog", BETWEEN_LOOKS, round), mustEnd);
    }

    /** @param repetition repeats a task, and returns the function that ends this */
    TestThread(UnaryOperator<Runnable> repetition, BooleanSupplier mustEnd) {
        stop = repetition.apply(() -> {
            look();
            if (mustEnd.getAsBoolean()) {
                interrupt();
            }
        });
    }

    static OptionalInt lineOf(StackTraceElement[] stack) {
        return TestStack.testMethod(stack).stream()
                .mapToInt(StackTraceElement::getLineNumber)
                .findFirst();
    }

    /** Runs a task that keeps the test in the line of a wait. One look at the stack is enough meanwhile, and each look stops the JVM. */
    Duration hold(int lineOfWait, Supplier<Duration> task) {
        advanceTo(lineOfWait);
        setHeld(true);
        try {
            return task.get();
        } finally {
            setHeld(false);
        }
    }

    /** The looks can miss a short wait in the last round of a loop. The test would then seem to have failed one round earlier. */
    private synchronized void advanceTo(int next) {
        if (next > line.orElse(0) && leftNanos.containsKey(next)) {
            moveTo(OptionalInt.of(next));
        }
    }

    private synchronized void setHeld(boolean held) {
        isHeld = held;
        staysInLine = false;
    }

    private synchronized void look() {
        moveTo(staysInLine ? line : lineOf(test.getStackTrace()));
        staysInLine = isHeld;
    }

    private synchronized void moveTo(OptionalInt next) {
        if (!isClosed) {
            line.ifPresent(last -> leftNanos.put(last, System.nanoTime()));
            line = next;
        }
    }

    /** {@return when the test has left the line of a failure, or the last line above it in which the test has waited; empty if this is not known} */
    synchronized OptionalLong timeOf(Throwable failure) {
        return lineOf(failure.getStackTrace()).stream()
                .mapToObj(leftNanos::floorEntry)
                .filter(Objects::nonNull)
                .mapToLong(Map.Entry::getValue)
                .findFirst();
    }

    private synchronized void interrupt() {
        if (!isClosed
                && (interruptNanos.isEmpty()
                        || System.nanoTime() - interruptNanos.getAsLong() > BETWEEN_INTERRUPTS.toNanos())) {
            place = interruptNanos.isEmpty() ? test.getStackTrace() : place;
            interruptNanos = OptionalLong.of(System.nanoTime());
            test.interrupt();
        }
    }

    /** {@return the stack of the test at the first interrupt; empty if the testkit has not interrupted it} */
    synchronized Optional<StackTraceElement[]> interruptedAt() {
        return interruptNanos.isEmpty() ? Optional.empty() : Optional.of(place);
    }

    /** Takes the interrupt back, so that the thread can close the clients and the clusters. */
    @Override
    public void close() {
        synchronized (this) {
            moveTo(OptionalInt.empty());
            isClosed = true;
            if (interruptNanos.isPresent()) {
                boolean unusedInterrupted = Thread.interrupted();
            }
        }
        stop.run();
    }
}
