package io.embeddedcluster.codegen;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The folder with the classes that a build step makes. */
final class OutputFolder {

    private OutputFolder() {}

    /** Makes these files the only ones, and leaves unchanged files alone. Otherwise Maven would pack the jar again, and compile the modules that use it. */
    static void update(Path folder, Map<Path, byte[]> contents) throws IOException {
        for (Path file : filesIn(Files.createDirectories(folder))) {
            if (!Arrays.equals(Files.readAllBytes(file), contents.get(file))) {
                Files.delete(file);
            }
        }
        for (Map.Entry<Path, byte[]> file : contents.entrySet()) {
            if (Files.notExists(file.getKey())) {
                Files.createDirectories(file.getKey().getParent());
                Files.write(file.getKey(), file.getValue());
            }
        }
    }

    static List<Path> filesIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }
}
