package io.embeddedcluster.jms.internal.bridge;

import io.embeddedcluster.internal.config.Limit;

/**
 * The room for the texts of messages. A broker moves its own messages to its disk, but these texts would stay in the heap of the test.
 * Threading: one thread at a time.
 */
public final class Bodies {

    /**
     * The share of the heap for the messages that a test reads with {@code messages(queue)}, including their bodies and
     * properties. With ActiveMQ Classic, the limit applies to all queues together. Beyond the limit, the method throws
     * an exception. With Artemis, a single body may fill a quarter of the limit. The method and the recorded requests
     * show a note in place of a larger body.
     */
    @Limit("JMS")
    private static final int HEAP_PERCENT = 25;

    private static final long MOST_BYTES = Runtime.getRuntime().maxMemory() / 100 * HEAP_PERCENT;

    /** The size of the largest body that becomes text. The ledger and the history copy this text a few times. */
    public static final long MOST_BYTES_OF_ONE = MOST_BYTES / 4;

    private static final int BYTES_OF_A_FIELD = 150;

    private long takenBytes;

    /** Counts the fields of a message, unless they do not fit. Returns whether they fit. */
    public boolean take(StoredMessage message) {
        long bytes = sizeBytes(message);
        boolean fits = takenBytes + bytes <= MOST_BYTES;
        takenBytes += fits ? bytes : 0;
        return fits;
    }

    /** Frees the room of a message that {@link #take} has counted. */
    public void free(StoredMessage message) {
        takenBytes -= sizeBytes(message);
    }

    /** The JVM needs two bytes for each character of a text, unless all its characters are in ISO-8859-1. */
    private static long sizeBytes(StoredMessage message) {
        long bytes = 0;
        for (String text : message.fields().values()) {
            bytes += BYTES_OF_A_FIELD + (isLatin1(text) ? 1L : 2L) * text.length();
        }
        return bytes;
    }

    private static boolean isLatin1(String text) {
        for (int index = 0; index < text.length(); index++) {
            if (text.charAt(index) > 0xFF) {
                return false;
            }
        }
        return true;
    }

    /** {@return the error for a queue whose messages do not fit} */
    public static IllegalStateException tooMany(QueueName queue) {
        return new IllegalStateException("the messages of " + queue.destination() + " would fill more than "
                + (MOST_BYTES >> 20)
                + " MiB of the heap of the test (expected: a consumer that reads them, or a larger -Xmx)");
    }
}
