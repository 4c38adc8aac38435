package io.embeddedcluster.benchmark;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Sums the processor time of all processes below this JVM. It misses the time of a process after the last look, so the sum is a lower bound. */
final class ProcessorTime implements AutoCloseable {

    private static final long BETWEEN_LOOKS_MILLIS = 250;

    private final Map<ProcessHandle, Duration> times = new ConcurrentHashMap<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();

    private final BooleanSupplier hasMark;
    private volatile Optional<Duration> atMark = Optional.empty();

    ProcessorTime(BooleanSupplier hasMark) {
        this.hasMark = hasMark;
        thread.scheduleWithFixedDelay(this::look, 0, BETWEEN_LOOKS_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void look() {
        ProcessHandle.current()
                .descendants()
                .forEach(process -> process.info().totalCpuDuration().ifPresent(time -> times.put(process, time)));
        atMark = atMark.or(() -> Optional.of(sum()).filter(any -> hasMark.getAsBoolean()));
    }

    Duration sinceMark() {
        return sum().minus(atMark.orElse(Duration.ZERO));
    }

    Duration sum() {
        return times.values().stream().reduce(Duration.ZERO, Duration::plus);
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
