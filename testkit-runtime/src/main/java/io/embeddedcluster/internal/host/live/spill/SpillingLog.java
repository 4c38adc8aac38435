package io.embeddedcluster.internal.host.live.spill;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A list of frames that only grows. The newest frames are in memory, and older frames are in a temporary file, which {@link #close} deletes.
 *
 * <p>If the file cannot be written, the log drops the old frames and goes on, and each later read fails with the reason.
 *
 * <p>Threading: any thread. An append writes at most one chunk to the file, and does not wait for the disk.
 */
public final class SpillingLog implements AutoCloseable {

    private static final int CHUNK_BYTES = 256 * 1024;

    private final long memoryBytes;
    private final Path directory;
    private final Deque<ByteBuffer> full = new ArrayDeque<>();
    private final List<Spilled> spilled = new ArrayList<>();
    private ByteBuffer filling = ByteBuffer.allocate(0);
    private long fullBytes;
    private @Nullable Path path;
    private @Nullable RandomAccessFile file;
    private @Nullable String loss;

    /** Makes an empty log whose file is in the directory for temporary files. */
    public SpillingLog(long memoryBytes) {
        this(memoryBytes, Path.of(System.getProperty("java.io.tmpdir")));
    }

    SpillingLog(long memoryBytes, Path directory) {
        this.memoryBytes = memoryBytes;
        this.directory = directory;
    }

    /** Adds a frame. */
    public synchronized void append(byte[] frame) {
        int sizeBytes = Integer.BYTES + frame.length;
        if (filling.remaining() < sizeBytes) {
            full.add(filling.flip());
            fullBytes += filling.capacity();
            filling = ByteBuffer.allocate(Math.max(CHUNK_BYTES, sizeBytes));
        }
        filling.putInt(frame.length).put(frame);
        if (fullBytes > memoryBytes) {
            ByteBuffer oldest = full.remove();
            fullBytes -= oldest.capacity();
            spill(oldest);
        }
    }

    private void spill(ByteBuffer chunk) {
        if (loss != null) {
            return;
        }
        try {
            RandomAccessFile out = file();
            long position =
                    spilled.isEmpty() ? 0 : spilled.get(spilled.size() - 1).end();
            out.seek(position);
            out.write(chunk.array(), chunk.arrayOffset(), chunk.limit());
            spilled.add(new Spilled(position, chunk.limit(), checksum(chunk)));
        } catch (IOException e) {
            loss = "a file in " + directory + " could not be written: " + e;
        }
    }

    /** Not a channel, because an interrupt of a reader would close a channel. */
    private RandomAccessFile file() throws IOException {
        if (file == null) {
            Path created = Files.createTempFile(directory, "embedded-cluster-history", ".tmp");
            created.toFile().deleteOnExit();
            path = created;
            file = new RandomAccessFile(created.toFile(), "rw");
        }
        return file;
    }

    /** {@return the frames that were added so far} */
    public synchronized Frames frames() {
        List<Spilled> old = List.copyOf(spilled);
        List<ByteBuffer> recent = new ArrayList<>(full);
        recent.add(filling.duplicate().flip());
        return reader -> {
            requireWhole();
            old.forEach(chunk -> split(read(chunk), reader));
            recent.forEach(chunk -> split(chunk, reader));
        };
    }

    private synchronized void requireWhole() {
        if (loss != null) {
            throw new IllegalStateException(loss);
        }
    }

    private synchronized ByteBuffer read(Spilled chunk) {
        requireWhole();
        ByteBuffer bytes = ByteBuffer.allocate(chunk.sizeBytes());
        try {
            RandomAccessFile in = file();
            in.seek(chunk.position());
            in.readFully(bytes.array());
        } catch (IOException e) {
            throw new IllegalStateException(
                    "the file " + path + " was cut off before byte " + chunk.end() + ", or cannot be read: " + e, e);
        }
        if (checksum(bytes) != chunk.checksum()) {
            throw new IllegalStateException("the file " + path + " was changed before byte " + chunk.end());
        }
        return bytes;
    }

    private static void split(ByteBuffer chunk, Consumer<ByteBuffer> reader) {
        int position = 0;
        while (position < chunk.limit()) {
            int sizeBytes = chunk.getInt(position);
            reader.accept(chunk.slice(position + Integer.BYTES, sizeBytes));
            position += Integer.BYTES + sizeBytes;
        }
    }

    private static long checksum(ByteBuffer chunk) {
        CRC32C checksum = new CRC32C();
        checksum.update(chunk.duplicate());
        return checksum.getValue();
    }

    /** Drops all frames, and deletes the file. */
    @Override
    public synchronized void close() {
        loss = "its file was deleted";
        full.clear();
        fullBytes = 0;
        try {
            if (file != null) {
                file.close();
            }
            if (path != null) {
                Files.deleteIfExists(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The frames of a log at one moment. */
    @FunctionalInterface
    public interface Frames {

        /**
         * Passes each frame to the reader, oldest first.
         *
         * @throws IllegalStateException if frames are lost; the message has the reason
         */
        void forEach(Consumer<ByteBuffer> reader);
    }

    /** The place of a chunk in the file. */
    private record Spilled(long position, int sizeBytes, long checksum) {

        long end() {
            return position + sizeBytes;
        }
    }
}
