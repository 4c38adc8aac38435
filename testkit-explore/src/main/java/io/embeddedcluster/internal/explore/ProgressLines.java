package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.explore.summary.Summary;
import io.embeddedcluster.internal.explore.summary.Tally;
import io.embeddedcluster.internal.text.Shown;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Prints what an exploration does at present, so that no user watches a silent console. A CI server gets fewer lines.
 *
 * <p>Threading: the thread of the exploration reports, and a thread of its own prints.
 */
final class ProgressLines implements AutoCloseable {
    private static final Duration AT_CONSOLE = Duration.ofSeconds(10);
    private static final Duration IN_CI = Duration.ofMinutes(1);

    private final String test;
    private final ScheduledExecutorService printer = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "embedded-cluster-progress");
        thread.setDaemon(true);
        return thread;
    });
    private final long beginNanos = System.nanoTime();

    private volatile Supplier<String> line;

    /** Begins with the runs without faults. */
    ProgressLines(String test, Duration interval, Consumer<String> console) {
        this.test = Summary.withoutPackage(test);
        line = preparing("");
        Future<?> unusedLines = printer.scheduleWithFixedDelay(
                () -> console.accept(Shown.line(line.get())),
                interval.toMillis(),
                interval.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    // Reference settings#explorations-in-a-build: An exploration prints its progress every ten seconds. On a CI server,
    // it does so only every minute. The testkit recognizes a CI server by one of the environment variables `CI`,
    // `BUILD_NUMBER` and `TF_BUILD`, unless its value is empty or `false`.
    /** {@return the time between two lines} The usual CI servers set one of these variables. */
    static Duration interval(Map<String, String> environment) {
        return Stream.of("CI", "BUILD_NUMBER", "TF_BUILD")
                        .map(name -> environment.getOrDefault(name, ""))
                        .allMatch(value -> value.isEmpty() || value.equals("false"))
                ? AT_CONSOLE
                : IN_CI;
    }

    /** Says that the runs without faults try a way. */
    void tries(String way) {
        line = preparing(" " + way);
    }

    private Supplier<String> preparing(String way) {
        return () -> "Preparing " + test + ": runs without faults" + way + ", for "
                + Duration.ofNanos(System.nanoTime() - beginNanos).toSeconds() + " s so far";
    }

    /** Says that the exploration has its plan, and needs further runs without faults. */
    void rehearses(Counts counts) {
        line = () -> beginning(counts) + "further runs without faults";
    }

    /** Says that the search tries cases, and that no further case begins after some time. */
    void searches(Counts counts, Duration left) {
        long endNanos = System.nanoTime() + left.toNanos();
        line = () -> {
            long seconds = Duration.ofNanos(endNanos - System.nanoTime()).toSeconds();
            return beginning(counts) + (seconds > 0 ? seconds + " s left" : "waiting for the last cases");
        };
    }

    /** Says that the search repeats a failed case. */
    void confirms(Counts counts, String failedCase) {
        line = () -> beginning(counts) + "confirming a failure after " + failedCase;
    }

    private String beginning(Counts counts) {
        return "Exploring " + test + ": " + counts.doneCount() + " of " + Summary.number(counts.knownCount(), "case")
                + ", " + counts.tally().words() + ", ";
    }

    @Override
    public void close() {
        printer.shutdownNow();
    }

    /** @param knownCount as in {@link CaseList} */
    record Counts(long doneCount, long knownCount, Tally tally) {}
}
