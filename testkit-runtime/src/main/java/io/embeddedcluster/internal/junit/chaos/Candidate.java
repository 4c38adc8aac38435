package io.embeddedcluster.internal.junit.chaos;

import java.util.ArrayList;
import java.util.List;

/**
 * A part of a failed schedule.
 *
 * @param faults the numbers of the faults that remain, from 1, sorted
 * @param everyMillis how long each fault lasts, and the shortest pause after it
 */
record Candidate(List<Integer> faults, long everyMillis) {

    Candidate {
        faults = List.copyOf(faults);
    }

    /** {@return this candidate without the last {@code count} faults before an index, or without all of them if there are fewer} */
    Candidate without(int count, int endIndex) {
        List<Integer> rest = new ArrayList<>(faults);
        rest.subList(Math.max(0, endIndex - count), endIndex).clear();
        return new Candidate(rest, everyMillis);
    }

    Candidate halfAsLong() {
        return new Candidate(faults, everyMillis / 2);
    }
}
