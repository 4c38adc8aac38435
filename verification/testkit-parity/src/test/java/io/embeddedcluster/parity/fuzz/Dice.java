package io.embeddedcluster.parity.fuzz;

import java.util.List;
import java.util.Random;

/** The random choices of one story. The same seed gives the same choices. */
final class Dice {

    private final Random random;

    Dice(long seed) {
        // Java's generator starts with similar numbers for neighbouring seeds.
        random = new Random(seed * 0x9E3779B97F4A7C15L);
    }

    /** {@return a random number from 0 to the bound, without the bound} */
    int below(int bound) {
        return random.nextInt(bound);
    }

    /** {@return true once in this many calls, on average} */
    boolean isOneIn(int times) {
        return below(times) == 0;
    }

    /** {@return one of these values} */
    <T> T oneOf(List<T> values) {
        return values.get(below(values.size()));
    }
}
