package io.embeddedcluster.internal.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Announces the addresses of the clusters of a program, and cleans up when the program ends.
 *
 * <p>Threading: the main thread.
 */
final class ClusterProgram {

    private final @Nullable Path readyFile;

    /**
     * Prepares the program, and deletes the ready file of an earlier run that was killed.
     *
     * @param readyFile the file for the addresses of the cluster, or null for no file
     * @throws IllegalArgumentException if the file cannot be written
     * @throws IOException if the earlier file cannot be deleted
     */
    ClusterProgram(@Nullable Path readyFile) throws IOException {
        this.readyFile = readyFile;
        if (readyFile != null) {
            ReadyFile.requireWritable(readyFile);
            Files.deleteIfExists(readyFile);
        }
    }

    /**
     * Prints the addresses of the cluster, and then {@code ready}. After SIGTERM, this class closes the cluster.
     *
     * @param lines the addresses of the cluster, as {@code key=value}
     */
    void announce(Runnable closing, List<String> lines, PrintWriter out) throws IOException {
        ReadyFile ready = new ReadyFile(List.copyOf(lines));
        // Reference operating-systems#differences: On Windows, stop [a stand-alone program](programs.md) with Ctrl-C
        // instead of SIGTERM, so that it can clean up. A killed program does not delete the file of addresses that
        // `--ready-file` names.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> end(closing, ready), "testkit-close"));
        ready.lines().forEach(out::println);
        if (readyFile != null) {
            ready.writeTo(readyFile);
        }
        out.println("ready");
        out.flush();
    }

    /** The ready file must not outlive the cluster, because its ports are closed then. */
    private void end(Runnable closing, ReadyFile ready) {
        try {
            if (readyFile != null) {
                ready.removeFrom(readyFile);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            closing.run();
        }
    }
}
