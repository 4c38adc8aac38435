package io.embeddedcluster.benchmark.row;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Collects the figures of a row, in the order of the table. */
public final class Figures {

    static final int MEDIAN_ROUNDS = 5;

    private final Consumer<Figure> sink;

    /** Passes each figure to {@code sink}. */
    public Figures(Consumer<Figure> sink) {
        this.sink = sink;
    }

    void add(String title, Unit unit, double value) {
        sink.accept(new Figure(title, unit, value));
    }

    /** Adds the median of the measured times, in milliseconds. */
    void addMedianMillis(String title, long... nanos) {
        add(title, Unit.MILLIS, percentile(50, nanos) / (double) TimeUnit.MILLISECONDS.toNanos(1));
    }

    /** Adds the median of the rates of {@value #MEDIAN_ROUNDS} rounds in a row. */
    void addMedianRate(String title, long[] perSecond, int firstRound) {
        add(title, Unit.PER_SECOND, (double)
                percentile(50, Arrays.copyOfRange(perSecond, firstRound, firstRound + MEDIAN_ROUNDS)));
    }

    /** Adds the 50th and the 99th percentile of the measured times, in microseconds. */
    void addPercentileMicros(String title, long... nanos) {
        for (int percent : new int[] {50, 99}) {
            double micros = percentile(percent, nanos) / (double) TimeUnit.MICROSECONDS.toNanos(1);
            add(title + ", p" + percent, Unit.MICROS, micros);
        }
    }

    /** {@return the value that this percentage of all values does not exceed} */
    static long percentile(int percent, long... values) {
        long[] sorted = values.clone();
        Arrays.sort(sorted);
        return sorted[Math.min(sorted.length - 1, sorted.length * percent / 100)];
    }
}
