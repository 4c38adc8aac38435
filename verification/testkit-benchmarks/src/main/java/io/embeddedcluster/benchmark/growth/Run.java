package io.embeddedcluster.benchmark.growth;

import io.embeddedcluster.world.RunningCluster;
import io.embeddedcluster.world.World;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One run of a scenario with one size. It counts the processor time of all Java threads: servers, clients and the test. It leaves out the
 * compiler, the garbage collector, and the threads that end during a job.
 */
final class Run implements AutoCloseable {

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final int READ_COUNT = 3;

    /** The size of the input. */
    final int count;

    private final Map<String, List<Long>> jobNanos;
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final List<Process> processes = new ArrayList<>();

    /** Adds each job's time to the map. */
    Run(int count, Map<String, List<Long>> jobNanos) {
        this.count = count;
        this.jobNanos = jobNanos;
    }

    /** {@return the resource, which this run closes at its end} */
    <T extends AutoCloseable> T own(T resource) {
        resources.push(resource);
        return resource;
    }

    /** {@return the process, whose processor time counts from now on, and which this run ends} */
    Process count(Process process) {
        processes.add(process);
        resources.push(() -> process.destroyForcibly().waitFor());
        return process;
    }

    /** {@return one value for each item of the input} */
    <T> List<T> list(IntFunction<T> item) {
        return IntStream.range(0, count).mapToObj(item).toList();
    }

    /** {@return one text for each item of the input, with commas between them; the format gets the index} */
    String joined(String format) {
        return String.join(",", list(format::formatted));
    }

    /** Measures a job that returns a resource, and closes the resource at the end of the run. */
    <T extends AutoCloseable> T start(String job, Callable<T> start) throws Exception {
        return own(measure(job, _ -> true, start));
    }

    /** Measures a job. */
    void once(String job, Step step) throws Exception {
        measureStep(job, _ -> true, step);
    }

    /** Measures a job during which the clients spin. Only the event loops of the nodes count. */
    void onNodes(String job, Step step) throws Exception {
        measureStep(job, id -> String.valueOf(THREADS.getThreadInfo(id)).contains("embedded-cluster-loop"), step);
    }

    /** Measures a job that has one step for each item of the input. */
    void each(String job, IndexedStep step) throws Exception {
        once(job, () -> {
            for (int index = 0; index < count; index++) {
                step.run(index);
            }
        });
    }

    /** Measures a job that changes nothing, and so can be repeated. */
    void read(String job, Step step) throws Exception {
        for (int i = 0; i < READ_COUNT; i++) {
            once(job, step);
        }
    }

    /** Measures what each cluster has. */
    void inspect(RunningCluster cluster, World world) throws Exception {
        read("`describe()`", cluster::describe);
        read("`check()`", cluster::check);
        report(world);
    }

    void report(World world) throws Exception {
        Path page = Files.createTempFile("growth", ".html");
        resources.push(() -> Files.delete(page));
        once("the page of the run", () -> world.report(page));
    }

    private void measureStep(String job, Predicate<Long> counts, Step step) throws Exception {
        measure(job, counts, () -> {
            step.run();
            return job;
        });
    }

    private <T> T measure(String job, Predicate<Long> counts, Callable<T> work) throws Exception {
        long processNanosBefore = processNanos();
        Map<Long, Long> before = threadNanos(counts);
        T result = work.call();
        long nanos = threadNanos(counts).entrySet().stream()
                .mapToLong(thread -> Math.max(0, thread.getValue() - before.getOrDefault(thread.getKey(), 0L)))
                .sum();
        jobNanos.computeIfAbsent(job, _ -> new ArrayList<>()).add(nanos + processNanos() - processNanosBefore);
        return result;
    }

    private long processNanos() {
        return processes.stream()
                .mapToLong(process ->
                        process.info().totalCpuDuration().orElseThrow().toNanos())
                .sum();
    }

    private static Map<Long, Long> threadNanos(Predicate<Long> counts) {
        return Arrays.stream(THREADS.getAllThreadIds())
                .boxed()
                .filter(counts)
                .collect(Collectors.toMap(id -> id, THREADS::getThreadCpuTime));
    }

    @Override
    public void close() {
        try {
            for (AutoCloseable resource : resources) {
                resource.close();
            }
        } catch (Exception e) {
            throw new IllegalStateException("the run could not close its servers and clients", e);
        }
    }

    @FunctionalInterface
    interface Step {
        void run() throws Exception;
    }

    @FunctionalInterface
    interface IndexedStep {
        void run(int index) throws Exception;
    }
}
