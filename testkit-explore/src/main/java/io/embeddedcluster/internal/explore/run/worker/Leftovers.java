package io.embeddedcluster.internal.explore.run.worker;

import io.embeddedcluster.internal.jvm.SkippedTime;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.HashMap;
import java.util.Map;

/** Notices if the threads that runs have left behind make a worker slow. Threading: the thread that takes the orders. */
public final class Leftovers {

    /** If the runs have left more threads in a worker, later explorations get a new worker. */
    private static final int MOST_THREADS = 300;

    /** In a shorter time, a spinning thread looks like a thread that serves the runs. */
    private static final long SHORTEST_MILLIS = 500;

    /** A thread spins if it has had the processor for this part of the time. */
    private static final double SPINNING_SHARE = 0.4;

    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private Map<Long, Long> cpuNanos = Map.of();
    private long sinceMillis;

    /** {@return whether a new worker would be faster} Call this method after each run. */
    public boolean spoilWorker() {
        long nowMillis = ManagementFactory.getRuntimeMXBean().getUptime();
        if (!threads.isThreadCpuTimeSupported() || nowMillis - sinceMillis < SHORTEST_MILLIS) {
            return false;
        }
        Map<Long, Long> earlier = cpuNanos;
        double mostNanos = SPINNING_SHARE * (nowMillis - sinceMillis) * 1e6;
        sinceMillis = nowMillis;
        cpuNanos = new HashMap<>();
        for (long id : threads.getAllThreadIds()) {
            cpuNanos.put(id, threads.getThreadCpuTime(id));
        }
        cpuNanos.remove(Thread.currentThread().threadId());
        SkippedTime.timekeeper().map(Thread::threadId).ifPresent(cpuNanos::remove);
        return cpuNanos.size() > MOST_THREADS
                || cpuNanos.entrySet().stream()
                        .anyMatch(
                                now -> now.getValue() - earlier.getOrDefault(now.getKey(), now.getValue()) > mostNanos);
    }
}
