package io.embeddedcluster.benchmark;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A temporary folder for the files and the output of one process.
 *
 * @param path the folder, which {@link #close()} deletes
 */
record WorkFolder(Path path) implements AutoCloseable {

    private static final int SHOWN_LINES = 20;
    private static final long BETWEEN_LOOKS_MILLIS = 100;
    private static final Duration END_LIMIT = Duration.ofSeconds(5);

    static WorkFolder create() throws IOException {
        return new WorkFolder(Files.createTempDirectory("benchmark"));
    }

    /**
     * Runs a process, and returns the lines of its standard output and its standard error.
     *
     * @throws IllegalStateException with the end of the output, if the process fails or takes too long
     */
    List<String> run(ProcessBuilder command, Duration limit) throws IOException, InterruptedException {
        Process process = start(command);
        boolean ended = process.waitFor(limit.toSeconds(), TimeUnit.SECONDS);
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().waitFor();
        if (!ended || process.exitValue() != 0) {
            throw failure(ended ? "failed" : "took longer than " + limit.toMinutes() + " minutes");
        }
        return lines();
    }

    /** The time until a process has printed a text, and the longest part of this time without any output. */
    record Wait(Duration time, Duration longestSilence) {}

    /**
     * Runs a process until it has printed a text.
     *
     * @throws IllegalStateException with the end of the output, if the text does not come
     */
    Wait runUntil(String text, ProcessBuilder command, Duration limit) throws IOException, InterruptedException {
        long beginNanos = System.nanoTime();
        Process process = start(command);
        try {
            long size = 0;
            long outputNanos = beginNanos;
            long silenceNanos = 0;
            for (boolean hasEnded = false; !hasEnded && System.nanoTime() - beginNanos < limit.toNanos(); ) {
                hasEnded = process.waitFor(BETWEEN_LOOKS_MILLIS, TimeUnit.MILLISECONDS);
                if (Files.size(output()) > size) {
                    size = Files.size(output());
                    silenceNanos = Math.max(silenceNanos, System.nanoTime() - outputNanos);
                    outputNanos = System.nanoTime();
                    if (hasPrinted(text)) {
                        return new Wait(Duration.ofNanos(outputNanos - beginNanos), Duration.ofNanos(silenceNanos));
                    }
                }
            }
            throw failure("has not printed '" + text + "'");
        } finally {
            end(process);
        }
    }

    /** The shutdown hooks of the JVMs delete their temporary files. */
    private static void end(Process process) {
        List<ProcessHandle> all = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
        all.forEach(ProcessHandle::destroy);
        all.forEach(each -> each.onExit()
                .completeOnTimeout(each, END_LIMIT.toMillis(), TimeUnit.MILLISECONDS)
                .join()
                .destroyForcibly());
    }

    private Process start(ProcessBuilder command) throws IOException {
        return command.redirectErrorStream(true)
                .redirectOutput(output().toFile())
                .start();
    }

    private List<String> lines() throws IOException {
        return new String(Files.readAllBytes(output()), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    private IllegalStateException failure(String what) throws IOException {
        List<String> lines = lines();
        List<String> last = lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size());
        return new IllegalStateException(what + ":\n" + String.join("\n", last));
    }

    boolean hasPrinted(String text) {
        try {
            return Files.readString(output(), StandardCharsets.ISO_8859_1).contains(text);
        } catch (IOException hasNotBegun) {
            return false;
        }
    }

    private Path output() {
        return path.resolve("output.txt");
    }

    @Override
    public void close() throws IOException {
        delete(path);
    }

    private static void delete(Path file) throws IOException {
        try {
            if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
                try (DirectoryStream<Path> children = Files.newDirectoryStream(file)) {
                    for (Path child : children) {
                        delete(child);
                    }
                }
            }
            Files.delete(file);
        } catch (NoSuchFileException _) {
            // The testkit cleans up after its JVM has ended, and has been quicker.
        }
    }
}
