package io.embeddedcluster.internal.queue;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.history.IncompleteHistoryException;
import io.embeddedcluster.internal.host.HeapShare;
import java.util.List;

/**
 * The heap that a ledger of messages may fill. A ledger always runs, so it must not end a test that never asks for a check. A full ledger
 * gives up until the next test, and the check then fails. Threading: under the lock of the ledger.
 */
public final class LedgerRoom {

    /**
     * The number of messages that the testkit tracks in one test, so that {@code check()} of JMS or RocketMQ can look for lost
     * messages. For JMS, it counts the messages that wait in queues. For RocketMQ, it counts the stored messages and their deliveries.
     * A small heap lowers the limit: each entry counts as 700 bytes, and all entries may fill a quarter of the heap (JMS) or half
     * (RocketMQ). Beyond the limit, the brokers keep working, but {@code check()} fails and names this reason.
     */
    @Limit("Checks")
    private static final int MOST_ENTRIES = 3_000_000;

    private static final int BYTES_OF_AN_ENTRY = 700;

    private final long mostEntries;
    private boolean hasOverflowed;

    /** @param quarterCount of the heap */
    public LedgerRoom(int quarterCount) {
        mostEntries = Math.min(
                MOST_ENTRIES, (long) quarterCount * HeapShare.limitOfOne(Integer.MAX_VALUE) / BYTES_OF_AN_ENTRY);
    }

    /** {@return whether so many entries fit} If they do not, the ledger must drop its entries. */
    public boolean holds(long entryCount) {
        hasOverflowed |= entryCount > mostEntries;
        return !hasOverflowed;
    }

    /** {@return whether the ledger has given up} */
    public boolean hasOverflowed() {
        return hasOverflowed;
    }

    /** Lets the ledger begin again. */
    public void reset() {
        hasOverflowed = false;
    }

    /** Throws {@link IllegalStateException} if the ledger has given up. */
    public void requireComplete() {
        if (hasOverflowed) {
            throw new IllegalStateException(reason());
        }
    }

    /** {@return the finding that says that the ledger has given up, if it has} */
    public List<Finding> findings(long nowMicros) {
        return hasOverflowed ? List.of(IncompleteHistoryException.finding(reason(), nowMicros)) : List.of();
    }

    private String reason() {
        return "the check has given up, because more than " + mostEntries
                + " messages and deliveries would fill the heap of the test" + IncompleteHistoryException.REMEDY;
    }
}
