package io.embeddedcluster.benchmark;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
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

    static WorkFolder create() throws IOException {
        return new WorkFolder(Files.createTempDirectory("benchmark"));
    }

    /**
     * Runs a process, and returns the lines of its standard output and its standard error.
     *
     * @throws IllegalStateException with the end of the output, if the process fails or takes too long
     */
    List<String> run(ProcessBuilder command, Duration limit) throws IOException, InterruptedException {
        Path output = output();
        Process process = command.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        boolean ended = process.waitFor(limit.toSeconds(), TimeUnit.SECONDS);
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().waitFor();
        List<String> lines = new String(Files.readAllBytes(output), StandardCharsets.UTF_8)
                .lines()
                .toList();
        if (!ended || process.exitValue() != 0) {
            List<String> last = lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size());
            throw new IllegalStateException(
                    (ended ? "failed:\n" : "took longer than " + limit.toMinutes() + " minutes:\n")
                            + String.join("\n", last));
        }
        return lines;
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
        try (Stream<Path> files = Files.walk(path)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
