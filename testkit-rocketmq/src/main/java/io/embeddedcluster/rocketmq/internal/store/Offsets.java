package io.embeddedcluster.rocketmq.internal.store;

import java.util.Arrays;

/** A list of rising log offsets. */
final class Offsets {

    private long[] offsets = new long[4];
    private int count;

    int count() {
        return count;
    }

    long get(int index) {
        return offsets[index];
    }

    void add(long offset) {
        if (count == offsets.length) {
            offsets = Arrays.copyOf(offsets, 2 * count);
        }
        offsets[count++] = offset;
    }

    /** {@return how many offsets are lower than this one} */
    int countBelow(long offset) {
        int found = Arrays.binarySearch(offsets, 0, count, offset);
        return found >= 0 ? found : -found - 1;
    }

    void removeFrom(long offset) {
        count = countBelow(offset);
    }
}
