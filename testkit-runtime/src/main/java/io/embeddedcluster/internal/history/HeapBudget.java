package io.embeddedcluster.internal.history;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.HeapShare;
import java.util.Locale;

/** Counts the names that a check keeps, and ends the check before they fill the heap. Threading: one thread. */
public final class HeapBudget {

    /**
     * The share of the heap for a check that compares your application's work (its effects, such as shipped orders)
     * with the messages that caused the work. The effects may fill this share, and so may the messages. An effect or
     * message needs about 200 bytes plus twice the size of its text. If the check ignores the order, most effects need
     * only 20 bytes. This applies to an effect that matches exactly one Kafka record, or one entry of another list of
     * effects. Beyond the limit, the check reports {@code incomplete-history}.
     */
    @Limit("Checks")
    private static final int HEAP_PERCENT = 40;

    private static final int BYTES_PER_NAME = 200;

    private final String subject;
    private final long limitBytes = HeapShare.percent(HEAP_PERCENT);
    private long count;
    private long usedBytes;

    /** Begins with nothing used. The subject, such as "effects", names the counted things in the message. */
    public HeapBudget(String subject) {
        this.subject = subject;
    }

    /** Counts one more object with this name. */
    public void add(String name) {
        add(1, BYTES_PER_NAME + 2L * name.length());
    }

    /**
     * Counts some more objects.
     *
     * @throws IncompleteHistoryException if they do not fit
     */
    public void add(long moreCount, long moreBytes) {
        count += moreCount;
        usedBytes += moreBytes;
        if (usedBytes > limitBytes) {
            throw new IncompleteHistoryException(
                    String.format(
                                    Locale.ROOT,
                                    "the check must compare at least %,d %s, which need more than %,d MiB of the heap",
                                    count,
                                    subject,
                                    limitBytes >> 20)
                            + IncompleteHistoryException.REMEDY,
                    null);
        }
    }
}
