package io.embeddedcluster.internal.catalog;

import java.io.Serializable;

/**
 * The messages of one topic or queue.
 *
 * @param storedCount how many messages the servers have put there since their start; without aborted messages, and without retries that they have recognized
 * @param waitingCount how many of these messages no consumer has confirmed yet; 0 if the servers cannot know it
 * @param expiredCount how many of the stored messages have outlived their time to live there
 */
public record MessageCounts(long storedCount, long waitingCount, long expiredCount) implements Serializable {

    /** Makes the counts of a place in which no message has expired. */
    public MessageCounts(long storedCount, long waitingCount) {
        this(storedCount, waitingCount, 0);
    }

    /** {@return the messages that have come since an earlier count} */
    public MessageCounts without(MessageCounts earlier) {
        return new MessageCounts(
                Math.max(0, storedCount - earlier.storedCount),
                Math.max(0, waitingCount - earlier.waitingCount),
                Math.max(0, expiredCount - earlier.expiredCount));
    }
}
