package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.explore.run.Runner;

/**
 * How the cases of an exploration run.
 *
 * @param width how many cases run at the same time
 */
record Way(Place place, Runner runner, int width) {

    /** Where the cases run. */
    enum Place {
        WORKERS_THAT_SKIP_TIME,
        WORKERS,
        OWN_JVM
    }

    /** {@return the way in words, as in {@code in 2 workers, with skipped time}} */
    String words() {
        String workers = width == 1 ? "in one worker" : "in " + width + " workers";
        return switch (place) {
            case WORKERS_THAT_SKIP_TIME -> workers + ", with skipped time";
            case WORKERS -> workers + ", in real time";
            case OWN_JVM -> (width == 1 ? "one" : width) + " at a time, in real time";
        };
    }
}
