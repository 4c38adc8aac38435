package io.embeddedcluster.internal.journal;

import java.util.ArrayList;
import java.util.List;

/** Counts frequent events in steps of time, for a plot on the page. A long run gets longer steps. Threading: any thread. */
public final class RateCounter {

    private static final long FIRST_STEP_MICROS = 10_000;
    private static final int MAX_STEPS = 10_000;

    /**
     * The counts so far. The scripts of the page read the names of these components.
     *
     * @param name says what was counted, as in {@code orders: read}
     * @param counts one number for each step, up to the last event
     */
    public record Rate(String name, long beginMicros, long stepMicros, List<Integer> counts) {

        /** {@return the same counts on another clock} */
        public Rate beginningAt(long micros) {
            return new Rate(name, micros, stepMicros, counts);
        }
    }

    private final String name;
    private final long beginMicros;
    private long stepMicros = FIRST_STEP_MICROS;
    private List<Integer> counts = new ArrayList<>();

    RateCounter(String name, long beginMicros) {
        this.name = name;
        this.beginMicros = beginMicros;
    }

    /** Counts one event at a time of the journal that is not before the creation of this counter. */
    public synchronized void count(long micros) {
        while ((micros - beginMicros) / stepMicros >= MAX_STEPS) {
            doubleTheStep();
        }
        int index = (int) ((micros - beginMicros) / stepMicros);
        while (counts.size() <= index) {
            counts.add(0);
        }
        counts.set(index, counts.get(index) + 1);
    }

    private void doubleTheStep() {
        List<Integer> joined = new ArrayList<>();
        for (int index = 0; index < counts.size(); index += 2) {
            joined.add(counts.get(index) + (index + 1 < counts.size() ? counts.get(index + 1) : 0));
        }
        counts = joined;
        stepMicros *= 2;
    }

    synchronized Rate rate() {
        return new Rate(name, beginMicros, stepMicros, List.copyOf(counts));
    }
}
