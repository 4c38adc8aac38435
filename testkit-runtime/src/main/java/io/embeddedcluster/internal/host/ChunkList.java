package io.embeddedcluster.internal.host;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a file in memory. The list shares the buffers that were appended and does not copy them. Only small buffers are copied
 * into blocks, because each buffer object costs memory.
 */
final class ChunkList {

    /** Small data is gathered in blocks of this size. So the same writes give the same blocks on several disks. */
    private static final int BLOCK_BYTES = DiskFile.LEAST_SHARED_BYTES;

    /** The buffer object of a chunk, and its places in the two arrays. */
    private static final int BYTES_PER_CHUNK = 80;

    private ByteBuffer[] chunks = {};
    /** The position in the file at which each chunk begins. */
    private long[] starts = {};

    private int count;
    private long length;
    /** The buffer behind the last chunk, with space for more bytes. Null if the last chunk cannot grow. */
    private @Nullable ByteBuffer gathering;

    long length() {
        return length;
    }

    /** {@return the heap that the list needs beside its data} */
    long overheadBytes() {
        return (long) count * BYTES_PER_CHUNK;
    }

    void forEachInHeap(Consumer<ByteBuffer> action) {
        forEachInHeap(count, action);
    }

    /** Passes the chunks that can leave the heap. A small last chunk stays, because it may grow. */
    void forEachMovable(Consumer<ByteBuffer> action) {
        forEachInHeap(count > 0 && chunks[count - 1].remaining() < BLOCK_BYTES ? count - 1 : count, action);
    }

    private void forEachInHeap(int end, Consumer<ByteBuffer> action) {
        for (int i = 0; i < end; i++) {
            if (!chunks[i].isDirect()) {
                action.accept(chunks[i]);
            }
        }
    }

    /** Replaces each moved chunk by its place in the written data. Chunks that are neighbours there become one chunk. */
    void replaceMoved(MovedParts moved, ByteBuffer written) {
        int kept = 0;
        int next = 0;
        while (next < count) {
            starts[kept] = starts[next];
            Integer position = moved.positionOf(chunks[next]);
            if (position == null) {
                chunks[kept++] = chunks[next++];
            } else {
                int end = position;
                while (next < count && Objects.equals(moved.positionOf(chunks[next]), end)) {
                    end += chunks[next++].remaining();
                }
                chunks[kept++] = written.slice(position, end - position);
            }
        }
        Arrays.fill(chunks, kept, count, null);
        count = kept;
    }

    /** Appends data that no other disk has. The list keeps the buffer. */
    void append(ByteBuffer bytes) {
        append(bytes, UnaryOperator.identity());
    }

    /**
     * Appends data. The list keeps the buffer.
     *
     * @param shared replaces a full block, if another disk has an equal one
     */
    void append(ByteBuffer bytes, UnaryOperator<ByteBuffer> shared) {
        int size = bytes.remaining();
        if (size == 0) {
            return;
        }
        boolean isSmall = size < BLOCK_BYTES && count > 0 && chunks[count - 1].remaining() < BLOCK_BYTES;
        int gathered = isSmall ? Math.min(size, BLOCK_BYTES - chunks[count - 1].remaining()) : 0;
        if (gathered > 0) {
            gather(bytes.slice(bytes.position(), gathered));
            if (chunks[count - 1].remaining() == BLOCK_BYTES) {
                chunks[count - 1] = shared.apply(chunks[count - 1]);
            }
        }
        length += gathered;
        if (gathered < size) {
            add(gathered == 0 ? bytes : bytes.slice(bytes.position() + gathered, size - gathered));
            length += size - gathered;
        }
    }

    private void gather(ByteBuffer bytes) {
        ByteBuffer last = chunks[count - 1];
        ByteBuffer room = gathering;
        if (room == null || room.remaining() < bytes.remaining()) {
            int needed = last.remaining() + bytes.remaining();
            // Most files stay small. A file that has filled one block will probably fill the next block, too.
            int capacity = length < BLOCK_BYTES ? Math.min(BLOCK_BYTES, 2 * needed) : BLOCK_BYTES;
            room = ByteBuffer.allocate(capacity).put(last.duplicate());
            gathering = room;
        }
        room.put(bytes);
        chunks[count - 1] = room.duplicate().flip();
    }

    private void add(ByteBuffer bytes) {
        if (count == chunks.length) {
            int capacity = Math.max(1, count * 2); // most files are replaced as a whole each time
            chunks = Arrays.copyOf(chunks, capacity);
            starts = Arrays.copyOf(starts, capacity);
        }
        chunks[count] = bytes;
        starts[count] = length;
        count++;
        gathering = null;
    }

    /** Truncates the file. The last remaining chunk may become shorter. */
    void truncate(long newLength) {
        if (newLength > length) {
            throw new IllegalArgumentException("cannot truncate " + length + " bytes to " + newLength);
        }
        while (count > 0 && starts[count - 1] >= newLength) {
            chunks[--count] = null;
        }
        length = newLength;
        gathering = null; // earlier reads may still use the bytes that are cut off
        if (count > 0) {
            ByteBuffer last = chunks[count - 1];
            int kept = Math.toIntExact(newLength - starts[count - 1]);
            chunks[count - 1] = last.slice(last.position(), kept);
        }
    }

    /** Returns the bytes: shared if one chunk has all of them, and otherwise copied. */
    ByteBuffer read(long position, int wanted) {
        ByteBuffer[] parts = readParts(position, wanted);
        return parts.length == 1 ? parts[0] : readOnly(Buffers.joined(parts));
    }

    /** Returns the bytes as views of their chunks. */
    ByteBuffer[] readParts(long position, int wanted) {
        if (position < 0 || wanted < 0 || position + wanted > length) {
            throw new IllegalArgumentException(
                    "read of " + wanted + " bytes at " + position + " (expected: within " + length + " bytes)");
        }
        if (wanted == 0) {
            return new ByteBuffer[0];
        }
        int first = chunkAt(position);
        ByteBuffer[] parts = new ByteBuffer[chunkAt(position + wanted - 1) - first + 1];
        int skipped = (int) (position - starts[first]);
        int left = wanted;
        for (int i = 0; i < parts.length; i++) {
            ByteBuffer chunk = chunks[first + i];
            int taken = Math.min(left, chunk.remaining() - skipped);
            parts[i] = readOnly(chunk.slice(chunk.position() + skipped, taken));
            left -= taken;
            skipped = 0;
        }
        return parts;
    }

    private static ByteBuffer readOnly(ByteBuffer own) {
        return own.isReadOnly() ? own : own.asReadOnlyBuffer();
    }

    ChunkList copy() {
        ChunkList copy = new ChunkList();
        copy.chunks = chunks.clone();
        copy.starts = starts.clone();
        copy.count = count;
        copy.length = length;
        return copy;
    }

    private int chunkAt(long position) {
        int found = Arrays.binarySearch(starts, 0, count, position);
        return found >= 0 ? found : -found - 2;
    }
}
