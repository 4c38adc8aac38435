package io.embeddedcluster.internal.engine;

/**
 * Selects at which of the matching requests, disk accesses or journal entries a fault fires.
 *
 * @param first the first match at which the fault may fire, counted from 1
 * @param count how often the fault fires at most
 * @param probability the probability that the fault fires at a match
 * @param stream faults with the same description draw the same random numbers only if this name is the same too
 */
public record Firing(long first, long count, double probability, String stream) {

    /** The fault fires at each match. */
    public static final Firing ALWAYS = new Firing(1, Long.MAX_VALUE, 1, "");

    /** Returns a copy for a fault that fires at most so many times, from the first match on. */
    public Firing times(int number) {
        requirePositive("times", number);
        return new Firing(1, number, probability, stream);
    }

    /** Returns a copy for a fault that fires only once, at the match with this number, counted from 1. */
    public Firing onCall(int number) {
        requirePositive("onCall", number);
        return new Firing(number, 1, probability, stream);
    }

    private static void requirePositive(String what, int value) {
        if (value < 1) {
            throw new IllegalArgumentException(what + ": " + value + " (expected: at least 1)");
        }
    }

    /** Returns a copy for a fault that fires at each match with this probability. */
    public Firing withProbability(double value) {
        if (!(value > 0 && value <= 1)) {
            throw new IllegalArgumentException("probability: " + value + " (expected: above 0, at most 1)");
        }
        return new Firing(first, count, value, stream);
    }

    /** Returns a copy for a fault that draws its random numbers from the stream with this name. */
    public Firing drawingFrom(String name) {
        return new Firing(first, count, probability, name);
    }

    /** {@return the text for the description of the fault, with a space before it; empty if the fault fires at each match} */
    @Override
    public String toString() {
        return (first > 1 ? " from call " + first : "")
                + (count < Long.MAX_VALUE ? " times=" + count : "")
                + (probability < 1 ? " probability=" + probability : "");
    }
}
