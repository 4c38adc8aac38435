package io.embeddedcluster.internal.junit.retry;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Carries the notes of {@link Retries} to the next JVM of a test task of Gradle.
 *
 * @param folder has the binary results of the task. Gradle empties it when the task begins, and not between two attempts. So no note reaches a later build
 */
record GradleNotes(Path folder) {

    /** observed: Gradle sets this property to {@code build/tmp/TASK/work}. */
    private static final String WORK_FOLDER = "org.gradle.internal.worker.tmpdir";

    private static final String PREFIX = "embedded-cluster-retry-";
    private static final String ENDING = ".properties";

    // Reference settings#retries-of-the-build: Under Gradle, the testkit remembers a bug for the retry in a file in
    // `build/test-results/TASK/binary`. If your build moves this folder, the retry does not find the file, and explores
    // the test again. If the bug does not appear again, the build still fails, with "could not be retried". But with
    // the plugin's option `classRetry`, such a build would pass. So do not use `classRetry` if you have moved this
    // folder.
    /** {@return the notes of the task that has started this JVM, if its results are in the usual place} */
    static Optional<GradleNotes> ofRunningTask() {
        return Optional.ofNullable(System.getProperty(WORK_FOLDER))
                .map(work -> Path.of(work).getParent())
                .map(task -> task.resolve("../../test-results/" + task.getFileName() + "/binary")
                        .normalize())
                .filter(Files::isDirectory)
                .map(GradleNotes::new);
    }

    Map<String, String> read() {
        Properties notes = new Properties();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, PREFIX + "*" + ENDING)) {
            for (Path file : files) {
                try (InputStream in = Files.newInputStream(file)) {
                    notes.load(in);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return notes.stringPropertyNames().stream().collect(Collectors.toMap(Function.identity(), notes::getProperty));
    }

    /** Each JVM writes a file of its own, because a task can have several JVMs at a time. */
    void write(Map<String, String> notes) {
        if (notes.isEmpty()) {
            return;
        }
        Properties properties = new Properties();
        properties.putAll(notes);
        try (OutputStream out = Files.newOutputStream(Files.createTempFile(folder, PREFIX, ENDING))) {
            properties.store(out, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
