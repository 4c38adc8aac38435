package io.embeddedcluster.internal.agent;

import java.io.FileDescriptor;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.ref.WeakReference;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The files that this JVM opens for both reading and writing, as a database does. The rewritten JDK calls the hooks. Threading: any thread. */
public final class ChangeableFiles {

    /** The flag {@code O_RDWR} of {@link RandomAccessFile}. */
    private static final int READS_AND_WRITES = 2;

    private static final int MOST_FILES = 1_000;

    private static final Map<String, WeakReference<FileDescriptor>> OPENED = new ConcurrentHashMap<>();

    private ChangeableFiles() {}

    /** A file has got a channel. */
    public static void opening(FileDescriptor descriptor, @Nullable String path, boolean reads, boolean writes) {
        if (path != null && reads && writes && OPENED.size() < MOST_FILES) {
            OPENED.put(path, new WeakReference<>(descriptor));
        }
    }

    /** A file is about to open. */
    public static void opening(RandomAccessFile file, String path, int flags) throws IOException {
        opening(file.getFD(), path, true, (flags & READS_AND_WRITES) != 0);
    }

    /** {@return the paths of the files that have been open since the last call} */
    static Set<String> take() {
        Set<String> paths = new HashSet<>();
        OPENED.forEach((path, reference) -> {
            paths.add(path);
            FileDescriptor descriptor = reference.get();
            if (descriptor == null || !descriptor.valid()) {
                OPENED.remove(path, reference);
            }
        });
        return paths;
    }
}
