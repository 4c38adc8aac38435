package io.embeddedcluster.internal.host;

import java.util.ArrayDeque;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The operations on a file that are not durable, oldest first. Most of them append a batch, and a log that is never synced has many. So an
 * append needs only the length of the file before it.
 */
final class UndoLog {

    private static final long REPLACED = -1;

    /** The length before each operation, or {@link #REPLACED} if the file then had other contents. */
    private long[] before = new long[1];

    private int start;
    private int end;
    /** The contents that were replaced, oldest first. Null if there are none, to save memory for thousands of files. */
    private @Nullable ArrayDeque<ChunkList> contents;

    int size() {
        return end - start;
    }

    long sizeBytes() {
        return (long) before.length * Long.BYTES;
    }

    void appended(long lengthBefore) {
        if (end == before.length) {
            int size = size();
            before = Arrays.copyOfRange(before, start, start + Math.max(2, size + size / 2));
            start = 0;
            end = size;
        }
        before[end++] = lengthBefore;
    }

    void replaced(ChunkList contentsBefore) {
        appended(REPLACED);
        if (contents == null) {
            contents = new ArrayDeque<>(1);
        }
        contents.addLast(contentsBefore);
    }

    /** Forgets the oldest operation, which is durable now. */
    void removeFirst() {
        if (before[start++] == REPLACED && contents != null) {
            contents.removeFirst();
        }
    }

    /** {@return the length of the file before the last operation, if this was an append, or else -1} */
    long lengthBeforeLast() {
        return before[end - 1];
    }

    /** Undoes the last operation. Returns the contents of the file before it. */
    ChunkList undoLast(ChunkList present) {
        long length = before[--end];
        if (length == REPLACED && contents != null) {
            return contents.removeLast();
        }
        present.truncate(length);
        return present;
    }
}
