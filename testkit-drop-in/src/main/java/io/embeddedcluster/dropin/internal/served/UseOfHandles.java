package io.embeddedcluster.dropin.internal.served;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.stream.Stream;

/** Finds out whether the project's own classes can cause faults inside a server, which only a served container has. */
public final class UseOfHandles {
    private static final int DEEPEST_PACKAGE = 16;
    private static final boolean IS_USED = Stream.of(
                    System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> !entry.isEmpty()) // JDK 25 would search the whole working folder
            .map(File::new)
            .filter(File::isDirectory)
            .anyMatch(folder -> hasCaller(folder, 0));

    private UseOfHandles() {}

    /** {@return whether a class in a folder of the class path uses {@code DropIn}} */
    public static boolean exists() {
        return IS_USED;
    }

    private static boolean hasCaller(File file, int depth) {
        File[] children = file.listFiles();
        if (children != null) {
            return depth < DEEPEST_PACKAGE && Stream.of(children).anyMatch(child -> hasCaller(child, depth + 1));
        }
        try {
            String code = file.getName().endsWith(".class")
                    ? Files.readString(file.toPath(), StandardCharsets.ISO_8859_1)
                    : "";
            return code.contains("io/embeddedcluster/dropin/DropIn")
                    && !code.contains("io/embeddedcluster/dropin/internal/served/");
        } catch (IOException isUnreadable) {
            return false;
        }
    }
}
