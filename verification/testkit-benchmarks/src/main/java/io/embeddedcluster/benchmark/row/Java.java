package io.embeddedcluster.benchmark.row;

import java.nio.file.Path;

/** The program {@code java} of this JDK. */
public final class Java {
    /** The first word of a command that starts a JVM. */
    public static final String PROGRAM =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    private Java() {}
}
