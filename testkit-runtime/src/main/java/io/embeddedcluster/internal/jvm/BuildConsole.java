package io.embeddedcluster.internal.jvm;

import io.embeddedcluster.internal.text.Shown;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;

/** Prints the few lines that the user of a build must see. Gradle hides {@link System#out}, but shows the streams of the process itself. */
public final class BuildConsole {

    private BuildConsole() {}

    /** Prints one line. */
    public static void print(String line) {
        stream().println(Shown.text(line));
    }

    /** {@return the console} It stays the same if a run replaces {@link System#out} later. */
    public static PrintStream stream() {
        return System.getProperty("org.gradle.test.worker") == null
                ? System.out
                : new PrintStream(new FileOutputStream(FileDescriptor.err), true);
    }
}
