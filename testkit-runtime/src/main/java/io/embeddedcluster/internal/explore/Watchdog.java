package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.moment.TestStack;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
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

    /** For each line of the test method at which the watchdog has seen the test, the last stay there. */
    private final Map<StackTraceElement, Stay> stays = new HashMap<>();

    private Optional<StackTraceElement> lastLine = Optional.empty();

    /** A time in which the test method has stayed in one line, as values of {@link System#nanoTime}. */
    record Stay(long beginNanos, long endNanos) {}

    /** Watches the present thread. */
    Watchdog(Engine engine, BooleanSupplier hasStopped) {
        stop = engine.repeat("watchdog", BETWEEN_LOOKS, () -> {
            look();
            if (hasStopped.getAsBoolean()) {
                bite();
            }
        });
    }

    private synchronized void look() {
        long nowNanos = System.nanoTime();
        Optional<StackTraceElement> line = TestStack.testMethod(test.getStackTrace());
        boolean isSame = line.equals(lastLine);
        line.ifPresent(known -> stays.compute(
                known, (same, stay) -> new Stay(stay != null && isSame ? stay.beginNanos() : nowNanos, nowNanos)));
        lastLine = line;
    }

    /** {@return how long the test method has waited in the line that has failed; the test may have closed its application afterwards} */
    synchronized Optional<Stay> stayBefore(Throwable failure) {
        return TestStack.testMethod(failure.getStackTrace()).map(stays::get);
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
