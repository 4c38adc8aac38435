package io.embeddedcluster.internal.command;

import java.nio.file.Files;
import java.nio.file.Path;

/** Checks the paths at which a user asks a program to write. */
final class OutputFiles {

    private OutputFiles() {}

    /**
     * Checks that the file can be written.
     *
     * @param option the option or command that names the file
     * @throws IllegalArgumentException if it cannot be written; the message gives the reason
     */
    static void requireWritable(String option, Path file) {
        Path absolute = file.toAbsolutePath();
        Path directory = absolute.getParent();
        if (directory == null || !Files.isDirectory(directory) || !Files.isWritable(directory)) {
            throw refused(option, file, "a file in a writable directory");
        }
        if (Files.isDirectory(absolute)) {
            throw refused(option, file, "a file, not a directory");
        }
    }

    private static IllegalArgumentException refused(String option, Path file, String expected) {
        return new IllegalArgumentException(option + ": " + file + " (expected: " + expected + ")");
    }
}
