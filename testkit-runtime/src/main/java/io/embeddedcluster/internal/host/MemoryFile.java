package io.embeddedcluster.internal.host;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One file of a {@link MemoryDisk}, with its contents and the means to undo the operations that are not durable yet.
 *
 * <p>A power loss undoes each append, truncation and replacement that no finished sync covers.
 */
final class MemoryFile {

    private final String name;
    private ChunkList written = new ChunkList();
    /** The operations that are not durable. Null if everything is durable, to save memory for thousands of files. */
    private @Nullable UndoLog undo;
    /** The number of operations on this file so far. */
    private long operationCount;

    /** A file that was never synced does not survive a power loss. */
    private boolean everSynced;

    /** The heap that the present run of the node uses for its index of this file. */
    private long indexBytes;

    MemoryFile(String name) {
        this.name = name;
    }

    String name() {
        return name;
    }

    long length() {
        return written.length();
    }

    ChunkList contents() {
        return written;
    }

    /** {@return the heap that this file needs beside its data} */
    long overheadBytes() {
        return indexBytes + written.overheadBytes() + (undo == null ? 0 : undo.sizeBytes());
    }

    void growIndex(int bytes) {
        indexBytes += bytes;
    }

    ByteBuffer read(long position, int length) {
        return written.read(position, length);
    }

    ByteBuffer[] readParts(long position, int length) {
        return written.readParts(position, length);
    }

    /**
     * Appends data. The file keeps the buffers.
     *
     * @param shared replaces a block of the file, if another disk has an equal one
     */
    void append(UnaryOperator<ByteBuffer> shared, ByteBuffer... data) {
        long before = written.length();
        for (ByteBuffer part : data) {
            written.append(part, shared);
        }
        began().appended(before);
    }

    void forgetIndex() {
        indexBytes = 0;
    }

    /** Overwrites earlier data with these bytes, if the file is long enough, and appends zeros in their place. */
    void misdirect(ByteBuffer bytes, RandomGenerator random) {
        ChunkList before = written;
        written = before.copy();
        if (before.length() >= bytes.remaining()) {
            long position = random.nextLong(before.length() - bytes.remaining() + 1);
            written.truncate(position);
            written.append(bytes.slice());
            long next = written.length();
            Arrays.stream(before.readParts(next, Math.toIntExact(before.length() - next)))
                    .forEach(written::append);
        }
        written.append(ByteBuffer.allocate(bytes.remaining()));
        began().replaced(before);
    }

    void truncate(long length) {
        ChunkList before = written.copy();
        written.truncate(length);
        began().replaced(before);
    }

    void replace(UnaryOperator<ByteBuffer> shared, List<ByteBuffer> parts) {
        ChunkList before = written;
        written = new ChunkList();
        parts.forEach(part -> written.append(shared.apply(part.slice()), shared));
        began().replaced(before);
    }

    /** Counts an operation, and returns the log for it. */
    private UndoLog began() {
        operationCount++;
        if (undo == null) {
            undo = new UndoLog();
        }
        return undo;
    }

    /** {@return the number of operations so far, all of which a sync that begins now must make durable} */
    long operationCount() {
        return operationCount;
    }

    /** Makes durable the operations up to this count. */
    void syncUpTo(long count) {
        everSynced = true;
        while (undo != null && operationCount - undo.size() < count) {
            undo.removeFirst();
            if (undo.size() == 0) {
                undo = null;
            }
        }
    }

    /**
     * Keeps some data that was not synced, as a real disk may do when its power fails. It keeps the oldest operations. If the next
     * operation is an append, it also keeps some of its first bytes.
     */
    void tear(RandomGenerator random) {
        if (undo == null || !everSynced) {
            return;
        }
        int kept = random.nextInt(undo.size());
        while (undo.size() > kept + 1) {
            undoLast(undo);
        }
        long before = undo.lengthBeforeLast();
        if (before >= 0 && written.length() > before) {
            written.truncate(random.nextLong(before, written.length()));
        } else {
            undoLast(undo);
        }
        undo = null;
    }

    private void undoLast(UndoLog operations) {
        written = operations.undoLast(written);
        operationCount--;
    }

    /** Undoes everything that is not durable. Returns false if the file itself is lost. */
    boolean powerLoss() {
        while (undo != null && undo.size() > 0) {
            undoLast(undo);
        }
        undo = null;
        return everSynced;
    }
}
