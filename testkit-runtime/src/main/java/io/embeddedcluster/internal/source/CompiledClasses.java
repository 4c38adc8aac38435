package io.embeddedcluster.internal.source;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.ProviderNotFoundException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Looks at all class files of a folder or jar. An unreadable file shows nothing. */
final class CompiledClasses {

    /** An application does not take these libraries into production. */
    private static final List<String> TEST_LIBRARIES = List.of(
            "io.kotest.",
            "org.assertj.",
            "org.hamcrest.",
            "org.junit.",
            "org.mockito.",
            "org.springframework.boot.test.",
            "org.springframework.kafka.test.",
            "org.springframework.test.",
            "org.testcontainers.",
            "org.testng.");

    private CompiledClasses() {}

    static boolean exist(Output output) {
        return anyMatch(output.path(), file -> true);
    }

    static boolean useTestLibrary(Output output) {
        return anyMatch(output.path(), CompiledClasses::usesTestLibrary);
    }

    private static boolean usesTestLibrary(Path file) {
        try {
            return ClassFile.of(Files.readAllBytes(file)).classNames().stream()
                    .anyMatch(name -> TEST_LIBRARIES.stream().anyMatch(name::startsWith));
        } catch (IOException unreadable) {
            return false;
        }
    }

    private static boolean anyMatch(Path path, Predicate<Path> test) {
        try {
            if (Files.isDirectory(path)) {
                return anyBelow(path, test);
            }
            try (FileSystem jar = FileSystems.newFileSystem(path)) {
                return anyBelow(jar.getPath("/"), test);
            }
        } catch (IOException | UncheckedIOException | ProviderNotFoundException unreadable) {
            return false;
        }
    }

    private static boolean anyBelow(Path folder, Predicate<Path> test) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".class")).anyMatch(test);
        }
    }
}
