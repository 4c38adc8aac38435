package io.embeddedcluster.examples;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the files from which the reference comes, and its pages. */
final class Repository {

    static final Path ROOT = Path.of("").toAbsolutePath().getParent();

    /** The index, and the pages that {@code ReferenceTest} and {@code RedisReferenceTest} write as a whole. */
    private static final Set<String> WITHOUT_NOTES =
            Set.of("README.md", "faults.md", "kafka-catalogue.md", "limits.md", "redis-commands.md");

    private Repository() {}

    /** {@return the Java files of the published modules, sorted by name in the same way on each system} */
    static List<Path> mainSources() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (Path module : list(ROOT)) {
            Path folder = module.resolve("src/main/java");
            if (Files.isDirectory(folder)) {
                try (Stream<Path> files = Files.walk(folder)) {
                    files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
                }
            }
        }
        sources.sort(Comparator.comparing((Path file) -> file.getFileName().toString())
                .thenComparing(file -> file.toUri().toString()));
        return sources;
    }

    /** {@return the pages whose rows and list items are {@link ReferenceNotes}} */
    static List<Path> pagesOfNotes() throws IOException {
        return list(ROOT.resolve("docs/reference")).stream()
                .filter(page -> !WITHOUT_NOTES.contains(page.getFileName().toString()))
                .toList();
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }
}
