package io.embeddedcluster.internal.junit.chaos;

/** How often the runs with one candidate have failed, and how often they have passed. */
record Tally(int failures, int passes) {

    static final Tally NONE = new Tally(0, 0);

    Tally plus(boolean hasFailed) {
        return hasFailed ? new Tally(failures + 1, passes) : new Tally(failures, passes + 1);
    }

    int runs() {
        return failures + passes;
    }

    @Override
    public String toString() {
        return failures + " of " + runs() + " runs";
    }
}
