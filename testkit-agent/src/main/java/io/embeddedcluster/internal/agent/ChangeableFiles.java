package io.embeddedcluster.internal.agent;

import java.io.File;
import java.io.FileDescriptor;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.ref.WeakReference;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** The files that this JVM both reads and writes, as it does with a store and not with a log. Rewritten classes call the hooks. Threading: any thread. */
public final class ChangeableFiles {

    /** The flag {@code O_RDWR} of {@link RandomAccessFile}. */
    private static final int READS_AND_WRITES = 2;

    private static final int MOST_FILES = 20_000;
    private static final String CONNECT = "connect(Ljava/lang/String;Ljava/util/Properties;)Ljava/sql/Connection;";

    private static final Set<String> READ = ConcurrentHashMap.newKeySet();
    private static final Set<String> WRITTEN = ConcurrentHashMap.newKeySet();

    /** A database can keep its file open from run to run. */
    private static final Map<String, WeakReference<FileDescriptor>> OPEN_FOR_BOTH = new ConcurrentHashMap<>();

    private ChangeableFiles() {}

    /** A file is about to open for reading. */
    public static void reading(String path) {
        if (READ.size() < MOST_FILES && !path.endsWith(".class")) {
            READ.add(path);
        }
    }

    /** A file is about to open for writing. */
    public static void writing(String path) {
        if (WRITTEN.size() < MOST_FILES) {
            WRITTEN.add(path);
        }
    }

    /** A file has got a channel. */
    public static void opening(FileDescriptor descriptor, @Nullable String path, boolean reads, boolean writes) {
        if (path == null) {
            return;
        }
        if (reads && writes && OPEN_FOR_BOTH.size() < MOST_FILES) {
            OPEN_FOR_BOTH.put(path, new WeakReference<>(descriptor));
        } else if (writes) {
            writing(path);
        } else {
            reading(path);
        }
    }

    /** A file is about to open. */
    public static void opening(RandomAccessFile file, String path, int flags) throws IOException {
        opening(file.getFD(), path, true, (flags & READS_AND_WRITES) != 0);
    }

    /** A driver of JDBC is about to connect. A driver such as SQLite's opens its file in native code. */
    public static void connecting(@Nullable String url) {
        if (url != null) {
            String path = url.replaceFirst("^jdbc:\\w+:(file:)?", "").replaceFirst("(?s)[?;].*", "");
            if (!path.startsWith("//")) {
                reading(path);
                writing(path);
            }
        }
    }

    /** {@return a visitor that lets a driver of JDBC call {@link #connecting}} */
    static MethodVisitor hookOfDriver(MethodVisitor next, int access, String nameAndDescriptor) {
        if (!nameAndDescriptor.equals(CONNECT) || (access & Opcodes.ACC_STATIC) != 0) {
            return next;
        }
        return new MethodVisitor(Opcodes.ASM9, next) {
            @Override
            public void visitCode() {
                super.visitCode();
                super.visitVarInsn(Opcodes.ALOAD, 1);
                super.visitMethodInsn(
                        Opcodes.INVOKESTATIC,
                        Type.getInternalName(ChangeableFiles.class),
                        "connecting",
                        "(Ljava/lang/String;)V",
                        false);
            }
        };
    }

    /** {@return the absolute paths of the files that this JVM has both read and written since the last call} */
    static Set<String> take() {
        Set<String> paths = takeAbsolute(WRITTEN);
        paths.retainAll(takeAbsolute(READ));
        OPEN_FOR_BOTH.forEach((path, reference) -> {
            paths.add(new File(path).getAbsolutePath());
            FileDescriptor descriptor = reference.get();
            if (descriptor == null || !descriptor.valid()) {
                OPEN_FOR_BOTH.remove(path, reference);
            }
        });
        paths.removeIf(path -> !new File(path).isFile());
        return paths;
    }

    private static Set<String> takeAbsolute(Set<String> paths) {
        Set<String> absolute = new HashSet<>();
        for (String path : new HashSet<>(paths)) {
            paths.remove(path);
            absolute.add(new File(path).getAbsolutePath());
        }
        return absolute;
    }
}
