package io.embeddedcluster.internal.explore.confirm;

/** The runs without faults of one exploration. */
public record Controls(int passedCount, int failedCount) {
    /** {@return these runs, and one more run} */
    public Controls plus(boolean hasPassed) {
        return new Controls(passedCount + (hasPassed ? 1 : 0), failedCount + (hasPassed ? 0 : 1));
    }

    /** {@return the number of all runs} */
    public int count() {
        return passedCount + failedCount;
    }

    /**
     * Returns the chance that at least so many runs with a fault fail although the fault makes no difference. This is Fisher's exact test, so it holds for
     * each rate at which a test fails by itself.
     */
    double chanceOf(int failures, int runs) {
        int allFailures = failures + failedCount;
        double ways = 0;
        for (int some = failures; some <= Math.min(runs, allFailures); some++) {
            ways += choose(runs, some) * choose(count(), allFailures - some);
        }
        return ways / choose(runs + count(), allFailures);
    }

    private static double choose(int all, int some) {
        double ways = 1;
        for (int index = 1; index <= some; index++) {
            ways = ways * (all - some + index) / index;
        }
        return ways;
    }
}
