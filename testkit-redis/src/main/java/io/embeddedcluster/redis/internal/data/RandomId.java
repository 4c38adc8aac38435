package io.embeddedcluster.redis.internal.data;

import java.util.random.RandomGenerator;

/** Makes the ids of nodes, of their runs, and of replication streams. */
public final class RandomId {

    /** The length of an id. */
    public static final int DIGITS = 40;

    private RandomId() {}

    /** {@return a new id: 40 hexadecimal digits} */
    public static String next(RandomGenerator random) {
        char[] digits = new char[DIGITS];
        for (int index = 0; index < DIGITS; index++) {
            digits[index] = Character.forDigit(random.nextInt(16), 16);
        }
        return new String(digits);
    }
}
