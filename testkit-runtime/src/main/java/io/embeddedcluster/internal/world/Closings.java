package io.embeddedcluster.internal.world;

import java.util.List;

/** Closes several things, even if one of them fails. */
public final class Closings {

    private Closings() {}

    /** Runs all steps. Throws the first exception, which has the later exceptions as suppressed. */
    public static void runAll(List<Runnable> steps) {
        if (steps.isEmpty()) {
            return;
        }
        Rest rest = () -> runAll(steps.subList(1, steps.size()));
        try (rest) {
            steps.get(0).run();
        }
    }

    private interface Rest extends AutoCloseable {
        @Override
        void close();
    }
}
