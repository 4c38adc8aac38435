package io.embeddedcluster.redis.internal.slots;

import java.util.random.RandomGenerator;

/** Makes the ids of nodes. */
public final class NodeId {

    private static final int DIGITS = 40;

    private NodeId() {}

    /** {@return a new id: 40 hexadecimal digits} */
    public static String random(RandomGenerator random) {
        char[] digits = new char[DIGITS];
        for (int index = 0; index < DIGITS; index++) {
            digits[index] = Character.forDigit(random.nextInt(16), 16);
        }
        return new String(digits);
    }
}
