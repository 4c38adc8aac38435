package io.embeddedcluster.internal.host;

import io.embeddedcluster.internal.config.Limit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The space that the disks of several nodes share. If several disks have the same data, it needs space once.
 *
 * <p>New data is in the heap. When there is much of it, it moves {@linkplain OffHeap out of the heap}. A limit protects the heap if the data cannot move, or
 * if the indexes of the files grow too large. Otherwise a test that writes too much would get an OutOfMemoryError.
 *
 * <p>Threading: the one event loop of all these nodes. Disks in {@linkplain #unlimited unlimited} space are independent of each other.
 */
public final class DiskSpace {

    /**
     * The size of the data that the servers of a cluster store in the heap. The limit is an eighth of the heap if that is less.
     * Further data moves into temporary files, which may take half of the free space of {@code java.io.tmpdir}.
     */
    @Limit("Disks")
    private static final int HEAP_DATA_BYTES = 32 << 20;

    private static final long UNLIMITED = Long.MAX_VALUE;

    private final long limitBytes;
    private final Consumer<String> whenFull;
    private final OffHeap outside;
    private final int movedBytes;

    /** Null if the disks share nothing, and keep all data in the heap. */
    private final @Nullable SharedParts parts;

    private final List<MemoryDisk> disks = new CopyOnWriteArrayList<>();

    /** So much is free at least. Deleted files and moved data are counted only when this is used up. */
    private long freeBytes;

    /** After so many new bytes, enough data for a move may be in the heap. */
    private long bytesUntilMove;

    private @Nullable IOException failedMove;
    private boolean wasFull;

    /**
     * Creates empty space.
     *
     * @param limitBytes of the heap
     * @param whenFull gets the reason once, when data does not fit for the first time
     */
    public DiskSpace(long limitBytes, Consumer<String> whenFull, OffHeap outside) {
        this(limitBytes, whenFull, outside, HeapShare.limit(HEAP_DATA_BYTES), new SharedParts());
    }

    DiskSpace(
            long limitBytes, Consumer<String> whenFull, OffHeap outside, int movedBytes, @Nullable SharedParts parts) {
        this.limitBytes = limitBytes;
        this.whenFull = whenFull;
        this.outside = outside;
        this.movedBytes = movedBytes;
        this.parts = parts;
        freeBytes = limitBytes;
        bytesUntilMove = movedBytes;
    }

    /** {@return space in the heap without a limit, where disks share nothing} */
    public static DiskSpace unlimited() {
        return inHeap(null);
    }

    /** {@return space in the heap without a limit, where disks share equal data} It suits nodes that keep their data in the heap anyway. */
    public static DiskSpace sharingInHeap() {
        return inHeap(new SharedParts());
    }

    private static DiskSpace inHeap(@Nullable SharedParts parts) {
        OffHeap nowhere = (moved, sizeBytes) -> {
            throw new IOException("the data of these disks stays in the heap");
        };
        return new DiskSpace(UNLIMITED, reason -> {}, nowhere, Integer.MAX_VALUE, parts);
    }

    /** {@return space without a limit, where disks share equal data} */
    public static DiskSpace sharing(OffHeap outside) {
        return new DiskSpace(UNLIMITED, reason -> {}, outside);
    }

    /** {@return a new disk in this space} */
    MemoryDisk newDisk() {
        MemoryDisk disk = new MemoryDisk(this);
        if (parts != null) {
            disks.add(disk);
        }
        return disk;
    }

    /**
     * Returns buffers with this data, which a file can keep. Another disk may have the same buffers.
     *
     * @throws DiskException if there is no space for them
     */
    ByteBuffer[] keep(String file, ByteBuffer... data) {
        ByteBuffer[] kept = new ByteBuffer[data.length];
        long newBytes = 0;
        for (int i = 0; i < data.length; i++) {
            ByteBuffer known = parts == null ? null : parts.find(data[i]);
            if (known == null) {
                newBytes += data[i].remaining();
                known = remembered(alone(data[i]));
            }
            kept[i] = known;
        }
        if (parts != null) {
            require(file, newBytes);
        }
        return kept;
    }

    /** Counts bytes that have come into the heap, and that the disk cannot refuse. */
    void take(long bytes) {
        if (parts != null) {
            freeBytes -= bytes;
            bytesUntilMove -= bytes;
        }
    }

    /** {@return an equal buffer that another disk has, or else this buffer, which must not change any more} */
    ByteBuffer shared(ByteBuffer data) {
        ByteBuffer known = parts == null ? null : parts.find(data);
        return known == null ? remembered(data) : known;
    }

    private ByteBuffer remembered(ByteBuffer data) {
        if (parts != null) {
            parts.remember(data);
        }
        return data;
    }

    /** Copies the data if it is a small piece of something larger, which would stay in memory too. */
    @SuppressWarnings("ByteBufferBackingArray") // only the length of the array matters
    private static ByteBuffer alone(ByteBuffer data) {
        boolean isSmallPiece = data.hasArray() && data.array().length > 2 * data.remaining();
        return isSmallPiece
                ? ByteBuffer.allocate(data.remaining()).put(data.duplicate()).flip()
                : data.slice();
    }

    private void require(String file, long bytes) {
        if (bytesUntilMove <= 0) {
            moveIfDue();
        }
        if (bytes > freeBytes) {
            freeBytes = limitBytes - usedBytes();
        }
        if (bytes > freeBytes) {
            refuse(file, bytes);
        }
        take(bytes);
    }

    private void moveIfDue() {
        MovedParts moved = new MovedParts();
        files().forEach(file -> file.contents().forEachMovable(moved::add));
        bytesUntilMove = Math.max(movedBytes - moved.sizeBytes(), movedBytes / 4);
        if (moved.sizeBytes() >= movedBytes) {
            bytesUntilMove = movedBytes;
            try {
                ByteBuffer written = moved.writeTo(outside);
                files().forEach(file -> file.contents().replaceMoved(moved, written));
                failedMove = null;
            } catch (IOException e) {
                failedMove = e;
            }
        }
    }

    private void refuse(String file, long bytes) {
        String reason = (failedMove == null
                        ? "the indexes and the newest data of the files fill "
                        : "the data cannot move into temporary files (" + failedMove + "), and fills ")
                + (limitBytes >> 20) + " MiB of the heap";
        if (!wasFull) {
            wasFull = true;
            whenFull.accept(reason);
        }
        throw new DiskException("no space left for " + bytes + " bytes of " + file + ": " + reason);
    }

    private long usedBytes() {
        Set<ByteBuffer> counted = Collections.newSetFromMap(new IdentityHashMap<>());
        files().forEach(file -> file.contents().forEachInHeap(counted::add));
        return counted.stream().mapToLong(ByteBuffer::remaining).sum()
                + files().mapToLong(MemoryFile::overheadBytes).sum();
    }

    private Stream<MemoryFile> files() {
        return disks.stream().flatMap(MemoryDisk::files);
    }
}
