package io.embeddedcluster.jms.internal.library;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;

/** Copies and deletes the folders of brokers. */
final class Folders {

    private Folders() {}

    /** Copies a folder in which a broker still works, and leaves out a file that the broker deletes meanwhile. */
    static void copy(File from, Path to) {
        try {
            Files.copy(from.toPath(), to);
        } catch (NoSuchFileException deleted) {
            return;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        for (File child : children(from)) {
            copy(child, to.resolve(child.getName()));
        }
    }

    /** Deletes a folder with all its files. */
    static void delete(File folder) throws IOException {
        for (File child : children(folder)) {
            delete(child);
        }
        Files.deleteIfExists(folder.toPath());
    }

    private static File[] children(File folder) {
        return Objects.requireNonNullElse(folder.listFiles(), new File[0]);
    }
}
