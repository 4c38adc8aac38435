package io.embeddedcluster.internal.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** The addresses of a cluster, as {@code key=value} lines. Java's {@code Properties} and shells can read them. */
public record ReadyFile(List<String> lines) {

    /** Writes the file atomically, so that a program that waits for the file never reads a part of it. */
    public void writeTo(Path file) throws IOException {
        Path absolute = file.toAbsolutePath();
        Path unfinished = absolute.resolveSibling(absolute.getFileName() + ".unfinished");
        try {
            Files.writeString(unfinished, String.join("\n", lines) + "\n");
            Files.move(unfinished, absolute, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new IOException("--ready-file: " + file + " cannot be written: " + e, e);
        }
    }

    /** Deletes the file when the cluster has ended, unless another cluster has replaced it. */
    public void removeFrom(Path file) throws IOException {
        if (Files.exists(file) && Files.readAllLines(file).equals(lines)) {
            Files.deleteIfExists(file);
        }
    }

    /**
     * Checks that the file can be written, before a cluster is started.
     *
     * @throws IllegalArgumentException if it cannot be written; the message gives the reason
     */
    public static void requireWritable(Path file) {
        OutputFiles.requireWritable("--ready-file", file);
    }
}
