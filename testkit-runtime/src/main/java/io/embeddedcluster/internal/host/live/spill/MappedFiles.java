package io.embeddedcluster.internal.host.live.spill;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.embeddedcluster.internal.host.OffHeap;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps data outside the heap, in temporary files that are mapped into memory.
 *
 * <p>A file is deleted as soon as it is mapped. The operating system frees its space when the JVM collects the buffer, or when the JVM ends in
 * any way. So a view of the data stays valid after its cluster has closed, and no file is left behind.
 *
 * <p>Threading: any thread.
 */
public final class MappedFiles implements OffHeap {

    /** The files in the folder {@code java.io.tmpdir}. */
    public static final MappedFiles OF_JVM = new MappedFiles();

    /** An idle heap needs no collection, so deleted data would keep its files. After so many new bytes, this class asks for one. */
    private static final long UNCOLLECTED_BYTES = 1L << 30;

    private static final int WRITE_BYTES = 128 << 10;

    private record Mapping(WeakReference<ByteBuffer> buffer, int sizeBytes) {}

    private final List<Mapping> mappings = new ArrayList<>();
    private long bytesAfterCollection;

    private MappedFiles() {}

    /** Refuses data if the files would take more than half of the free space of their folder. */
    @Override
    public synchronized ByteBuffer copyOf(List<ByteBuffer> parts, int sizeBytes) throws IOException {
        Path folder = Path.of(System.getProperty("java.io.tmpdir")); // each run of an exploration has its own folder
        if (mappedBytes() > 2 * bytesAfterCollection + UNCOLLECTED_BYTES || !hasSpaceFor(sizeBytes, folder)) {
            System.gc();
            bytesAfterCollection = mappedBytes();
        }
        if (!hasSpaceFor(sizeBytes, folder)) {
            throw new IOException(
                    "the temporary files have " + (mappedBytes() >> 20) + " MiB, half of the free space of " + folder);
        }
        Path path = Files.createTempFile(folder, "embedded-cluster-disk", ".tmp");
        try (FileChannel file = FileChannel.open(path, READ, WRITE, DELETE_ON_CLOSE)) {
            write(parts, file);
            ByteBuffer mapped = file.map(FileChannel.MapMode.READ_ONLY, 0, sizeBytes);
            mappings.add(new Mapping(new WeakReference<>(mapped), sizeBytes));
            return mapped;
        }
    }

    private boolean hasSpaceFor(int sizeBytes, Path folder) throws IOException {
        return mappedBytes() + 2L * sizeBytes <= Files.getFileStore(folder).getUsableSpace();
    }

    private long mappedBytes() {
        mappings.removeIf(mapping -> mapping.buffer().refersTo(null));
        return mappings.stream().mapToLong(Mapping::sizeBytes).sum();
    }

    private static void write(List<ByteBuffer> parts, FileChannel file) throws IOException {
        OutputStream buffered = new BufferedOutputStream(Channels.newOutputStream(file), WRITE_BYTES);
        WritableByteChannel out = Channels.newChannel(buffered);
        for (ByteBuffer part : parts) {
            out.write(part.duplicate());
        }
        buffered.flush();
    }
}
