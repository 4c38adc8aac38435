package io.embeddedcluster.internal.explore.junit;

import java.util.Optional;
import java.util.function.Function;

/**
 * The user's settings for workers.
 *
 * @param count empty if the testkit chooses
 */
record WorkerSettings(Optional<Integer> count, boolean skipsTime, boolean keepsContext) {

    static final String WORKERS = "embeddedcluster.explore.workers";
    static final String TIME = "embeddedcluster.explore.time";
    static final String CONTEXT = "embeddedcluster.explore.context";

    private static final int MOST_WORKERS = 64;

    /** @throws IllegalArgumentException if a setting is wrong */
    static WorkerSettings of(Function<String, Optional<String>> settings) {
        Optional<Integer> count = settings.apply(WORKERS).map(WorkerSettings::count);
        Optional<String> time = settings.apply(TIME);
        if (!time.orElse("real").matches("skipped|real")) {
            throw new IllegalArgumentException("time: " + time.orElseThrow() + " (expected: skipped or real)");
        }
        Optional<String> context = settings.apply(CONTEXT);
        if (!context.orElse("fresh").equals("fresh")) {
            throw new IllegalArgumentException(
                    "context: " + context.orElseThrow() + " (expected: fresh, or no such setting)");
        }
        WorkerSettings chosen = new WorkerSettings(count, !time.equals(Optional.of("real")), context.isEmpty());
        if (time.isPresent() && chosen.skipsTime() && !chosen.hasWorkers()) {
            throw new IllegalArgumentException(
                    "time: skipped with 0 workers (expected: real, because only a worker skips time)");
        }
        return chosen;
    }

    private static int count(String text) {
        if (!text.matches("\\d{1,2}") || Integer.parseInt(text) > MOST_WORKERS) {
            throw new IllegalArgumentException("workers: " + text + " (expected: 0 to " + MOST_WORKERS + ")");
        }
        return Integer.parseInt(text);
    }

    boolean hasWorkers() {
        return !count.equals(Optional.of(0));
    }
}
