package io.embeddedcluster.redis.internal.wire;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.HeapShare;
import java.util.stream.Stream;

/** Counts the heap that one step of a server needs, such as a reply, and ends the step before it fills the heap. */
public final class HeapMeter {

    /**
     * The size of one request, one transaction, one string or one reply. The limit also applies to the sum of the
     * writes of one script, and to each value that a script exchanges with the server. The limit is an eighth of the
     * heap if that is less. Each argument counts as its length plus about 40 bytes, and each element of a reply as its
     * length plus 16 bytes. Beyond the limit, the client gets the error {@code OOM}, and its connection stays open. If
     * the reply of a pop or of {@code XREADGROUP} would be too large, the command changes nothing. But a script whose
     * reply is too large has already run.
     */
    @Limit("Redis")
    private static final int REAL_BYTES = 1 << 30;

    /** The limit in this JVM. */
    public static final int MOST_BYTES = HeapShare.limit(REAL_BYTES);

    private final String subject;
    private long bytes;

    /** @param subject of the error, such as "The reply" */
    public HeapMeter(String subject) {
        this.subject = subject;
    }

    /** Counts more bytes, and throws a {@link CommandException} if the sum is above the limit. */
    public void add(long more) {
        bytes += more;
        require(subject, bytes);
    }

    /** Throws a {@link CommandException} if the bytes are above the limit. */
    public static void require(String subject, long bytes) {
        if (bytes > MOST_BYTES) {
            throw refusal(subject);
        }
    }

    /** {@return the error for a step that is above the limit} */
    public static CommandException refusal(String subject) {
        return CommandException.outOfHeap(subject + " needs more than " + (MOST_BYTES >> 20) + " MiB");
    }

    /** Throws a {@link CommandException} if a reply with these elements is above the limit. A command asks this before it removes the elements. */
    public static void requireReply(Stream<Reply> elements) {
        HeapMeter meter = new HeapMeter("The reply");
        elements.forEach(element -> meter.add(element.sizeBytes()));
    }

    /** Throws a {@link CommandException} if a reply with so many elements is above the limit. */
    public static void requireElements(long count) {
        require("The reply", Math.min(count, MOST_BYTES) * 2 * Reply.ELEMENT_BYTES);
    }
}
