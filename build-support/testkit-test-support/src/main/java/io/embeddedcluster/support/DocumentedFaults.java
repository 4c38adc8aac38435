package io.embeddedcluster.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the names in the sections "Faults by name" of the reference. The working folder must be a module. */
public final class DocumentedFaults {

    private static final Pattern SECTION = Pattern.compile("(?s)\n## Faults by name\n.*?(?:\n## |\\z)");
    private static final Pattern NAME = Pattern.compile("(?<=\\||`,) `([a-z][a-z0-9-]*)`(?=,| \\|)");

    private DocumentedFaults() {}

    /** {@return the names of all systems} */
    public static Set<String> names() throws IOException {
        Set<String> names = new TreeSet<>();
        try (Stream<Path> pages = Files.list(Path.of("..", "docs", "reference"))) {
            for (Path page : pages.toList()) {
                SECTION.matcher(Files.readString(page))
                        .results()
                        .flatMap(section -> NAME.matcher(section.group()).results())
                        .forEach(name -> names.add(name.group(1)));
            }
        }
        return names;
    }
}
