package io.embeddedcluster.internal.explore.run.worker;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.engine.process.Janitor;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All workers of this JVM. A worker that has become warm serves later explorations too. Each worker ends when its standard input ends, so no worker
 * outlives this JVM, however this JVM ends.
 *
 * <p>A worker gets its orders through this input, and opens no port for them.
 *
 * <p>Threading: any thread.
 */
public final class WorkerPool {

    /** The memory that a worker needs beside a heap like the heap of this JVM. */
    private static final long OVERHEAD_BYTES = 400L << 20;

    /**
     * The number of extra JVMs (workers) that an exploration starts by default, even if the machine has more cores. Each JVM must warm
     * up first, so more JVMs do not speed up a usual exploration. The setting {@code embeddedcluster.explore.workers} chooses another
     * number.
     */
    @Limit("Explorations")
    private static final int MOST_WORKERS = 16;

    private final List<WorkerJvm> taken = new ArrayList<>();
    private final List<WorkerJvm> idle = new ArrayList<>();
    private final Map<WorkerCommand, Path> folders = new HashMap<>();

    /** Starts no worker yet. */
    public WorkerPool() {
        Runtime.getRuntime().addShutdownHook(new Thread(this::endAll, "embedded-cluster-workers"));
    }

    /** {@return how many workers one more exploration can have} If other explorations use all cores, it still gets two workers. */
    public synchronized int freeCount() {
        int capacity = capacity();
        return Math.max(Math.min(2, capacity), capacity - taken.size());
    }

    /** Workers get at most half of the memory of the machine or container. */
    private static int capacity() {
        Runtime jvm = Runtime.getRuntime();
        long byMemory =
                ManagementFactory.getOperatingSystemMXBean() instanceof com.sun.management.OperatingSystemMXBean system
                        ? system.getTotalMemorySize() / 2 / (jvm.totalMemory() + OVERHEAD_BYTES)
                        : MOST_WORKERS;
        return (int) Math.max(1, Math.min(byMemory, Math.min(jvm.availableProcessors(), MOST_WORKERS)));
    }

    /** {@return an idle worker of this kind, or a new worker} */
    public synchronized WorkerJvm take(WorkerCommand command) throws WorkerLostException {
        idle.removeIf(worker -> !worker.isAlive());
        Optional<WorkerJvm> warm =
                idle.stream().filter(worker -> worker.command().equals(command)).findFirst();
        WorkerJvm worker = warm.isPresent() ? warm.get() : start(command);
        idle.remove(worker);
        taken.add(worker);
        return worker;
    }

    private WorkerJvm start(WorkerCommand command) throws WorkerLostException {
        try {
            if (!folders.containsKey(command)) {
                folders.put(command, Janitor.newFolder("workers-"));
            }
            return new WorkerJvm(
                    command,
                    command.builder(folders.getOrDefault(command, Path.of(""))).start());
        } catch (IOException e) {
            throw new WorkerLostException("its worker cannot start: " + e.getMessage());
        }
    }

    /** Keeps a worker for a later exploration. The pool has room for the workers of two explorations; then its oldest worker ends. */
    public void giveBack(WorkerJvm worker) {
        List<WorkerJvm> surplus;
        synchronized (this) {
            taken.remove(worker);
            idle.add(worker);
            surplus = List.copyOf(idle.subList(0, Math.max(0, idle.size() - 2 * capacity())));
            idle.removeAll(surplus);
        }
        end(surplus);
    }

    /** Ends workers, and returns when they have ended. */
    public void end(Collection<WorkerJvm> workers) {
        workers.forEach(WorkerJvm::beginToEnd);
        workers.forEach(WorkerJvm::awaitEnd);
        synchronized (this) {
            taken.removeAll(workers);
        }
    }

    private synchronized void endAll() {
        idle.addAll(taken);
        end(idle);
    }
}
