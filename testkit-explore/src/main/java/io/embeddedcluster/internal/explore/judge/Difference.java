package io.embeddedcluster.internal.explore.judge;

import java.io.Serializable;
import java.util.Locale;

/**
 * How one place differs from the runs without faults.
 *
 * @param words a part of a sentence, as in {@code table shipments has "coat" twice, and once without faults}
 */
public record Difference(Harm harm, String words) implements Serializable {

    /** The kinds of differences. */
    public enum Harm {
        /** The data has one part of the work of a failed call, and lacks another part. */
        HALF_DONE,
        /** A topic or queue has got messages, and gets no message without faults. */
        MOVED,
        DOUBLED,
        LOST,
        /** Two messages have changed places. Only a find has this difference, because most applications bear another order. */
        REORDERED,
        WRONG,
        /** Messages wait in a topic or queue. */
        STUCK
    }

    /** {@return a number of times in words} */
    public static String times(long count) {
        return count == 0 ? "never" : count == 1 ? "once" : count == 2 ? "twice" : count + " times";
    }

    @Override
    public String toString() {
        return words + " (" + harm.name().toLowerCase(Locale.ROOT).replace('_', ' ') + ")";
    }
}
