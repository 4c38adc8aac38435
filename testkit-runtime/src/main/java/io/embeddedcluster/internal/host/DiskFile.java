package io.embeddedcluster.internal.host;

import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An append-only file. It can also be truncated, or replaced as a whole.
 *
 * <p>Reads see a write at once, but the write is durable only after {@link #sync}. The disk does not copy the bytes that it is given, so
 * that replicas in one JVM can share them. Neither the disk nor the caller may modify them afterwards.
 */
public interface DiskFile {

    /** Disks share buffers of this size or more. A smaller buffer costs less than the search for an equal one. */
    int LEAST_SHARED_BYTES = 4_096;

    /** {@return the length in bytes, including bytes that are not synced yet} */
    long length();

    /**
     * Appends the remaining bytes of each buffer in one step, and does not change the positions. If the disk of another node has the data
     * of one of the buffers too, the disks share its memory.
     *
     * @throws DiskException if the disk refuses the write; then nothing is written
     */
    void append(ByteBuffer... data);

    /**
     * Returns a read-only view of some bytes, or a copy of them. A view may lie outside the heap.
     *
     * @param position from 0 to the length of the file
     * @param length the number of bytes; must not reach beyond the end of the file
     */
    ByteBuffer read(long position, int length);

    /** Returns the same bytes as {@link #read}, but never copies them: each buffer is a read-only view of a part. */
    ByteBuffer[] readParts(long position, int length);

    /** Counts heap that the node uses for an index of this file. The disk refuses appends before such indexes fill the heap. */
    void countIndex(int moreBytes);

    /** Truncates the file to this length, which must not exceed the present length. */
    void truncate(long length);

    /** Replaces the whole contents atomically: after a crash, the file has either the old or the new contents. */
    void replace(ByteBuffer contents);

    /** Replaces the whole contents atomically by some parts, which the disk shares as {@link #append} does. */
    void replace(List<ByteBuffer> parts);

    /**
     * Makes durable everything that is written so far, and then runs the callback on the node's event loop. The callbacks of one file run
     * in the order of the calls.
     */
    void sync(SyncCallback callback);

    /** Receives the result of a sync. */
    @FunctionalInterface
    interface SyncCallback {

        /**
         * Called when the sync has ended.
         *
         * @param failure why the sync failed, or null if the data is durable
         */
        void synced(@Nullable DiskException failure);
    }
}
