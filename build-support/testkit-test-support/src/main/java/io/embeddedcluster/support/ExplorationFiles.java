package io.embeddedcluster.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.StreamSupport;

/** The results that explorations keep for the next build. */
public final class ExplorationFiles {

    private ExplorationFiles() {}

    /** {@return one file for each explored test of a class} */
    public static List<Path> of(Class<?> testCase) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(
                Files.createDirectories(Path.of("target", "surefire-reports")),
                testCase.getName() + ".*.exploration.json")) {
            return StreamSupport.stream(files.spliterator(), false).toList();
        }
    }

    /** Deletes the results of a class, so that its next exploration begins with the most promising case. Returns the class. */
    public static Class<?> forget(Class<?> testCase) {
        try {
            for (Path file : of(testCase)) {
                Files.deleteIfExists(file);
            }
            return testCase;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
