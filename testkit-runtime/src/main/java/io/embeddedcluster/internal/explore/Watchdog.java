package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.engine.Engine;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/** Interrupts the test when its application has stopped for good, so that the run need not last until the test's own deadline. */
final class Watchdog implements AutoCloseable {

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(50);

    /** The test gets this time to close its resources before the next interrupt. */
    private static final Duration BETWEEN_INTERRUPTS = Duration.ofSeconds(5);

    private final Thread test = Thread.currentThread();
    private final Runnable stop;
    private OptionalLong interruptNanos = OptionalLong.empty();
    private StackTraceElement[] place = {};
    private boolean isClosed;

    /** Watches the present thread. */
    Watchdog(Engine engine, BooleanSupplier hasStopped) {
        stop = engine.repeat("watchdog", BETWEEN_LOOKS, () -> {
            if (hasStopped.getAsBoolean()) {
                bite();
            }
        });
    }

    private synchronized void bite() {
        if (!isClosed
                && (interruptNanos.isEmpty()
                        || System.nanoTime() - interruptNanos.getAsLong() > BETWEEN_INTERRUPTS.toNanos())) {
            place = interruptNanos.isEmpty() ? test.getStackTrace() : place;
            interruptNanos = OptionalLong.of(System.nanoTime());
            test.interrupt();
        }
    }

    /** {@return where the test waited; empty if the watchdog has not interrupted it} */
    synchronized Optional<StackTraceElement[]> place() {
        return interruptNanos.isEmpty() ? Optional.empty() : Optional.of(place);
    }

    /** Takes the interrupt back, so that the thread can close the clients and the clusters. */
    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
            if (interruptNanos.isPresent()) {
                boolean unusedInterrupted = Thread.interrupted();
            }
        }
        stop.run();
    }
}
