package io.embeddedcluster.benchmark.row;

/** The unit of a figure, and whether a higher value is better. */
public enum Unit {
    SECONDS("s", false),
    MILLIS("ms", false),
    MICROS("µs", false),
    BYTES("B", false),
    MEBIBYTES("MiB", false),
    PERCENT("%", false),
    COUNT("", false),
    PER_SECOND("/s", true),
    CLUSTERS("", true);

    private final String symbol;
    private final boolean moreIsBetter;

    Unit(String symbol, boolean moreIsBetter) {
        this.symbol = symbol;
        this.moreIsBetter = moreIsBetter;
    }

    /** {@return the symbol after the number; empty for a count} */
    public String symbol() {
        return symbol;
    }

    /** {@return how many times better the first value is} */
    public double ratio(double first, double second) {
        if (first == 0 && second == 0) {
            return 1;
        }
        return moreIsBetter ? first / second : second / first;
    }
}
