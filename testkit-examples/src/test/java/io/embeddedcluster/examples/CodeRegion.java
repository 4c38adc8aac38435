package io.embeddedcluster.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The lines between {@code // tag::name[]} and {@code // end::name[]} in a file that is compiled and tested.
 *
 * @param file relative to the repository
 */
record CodeRegion(Path repository, String file, String tag) {

    private static final Pattern PACKAGE = Pattern.compile("^package (\\S+);$", Pattern.MULTILINE);
    private static final Pattern IMPORT = Pattern.compile("^import (?:static )?\\S+\\.(\\w+);$", Pattern.MULTILINE);
    private static final Pattern INNER_TAG = Pattern.compile(" *// (?:tag|end)::.*\\n");
    private static final Pattern WORD = Pattern.compile("(?<![\\w.])\\w+");
    private static final Pattern TEXT = Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*\"|//.*");

    private static final Comparator<String> STATIC_FIRST = Comparator.comparing(
                    (String line) -> !line.startsWith("import static "))
            .thenComparing(Comparator.naturalOrder());

    /** {@return the region as a document shows it: a comment that names it, its code, and the imports that the code needs} */
    String asMarkdown() throws IOException {
        String source = Files.readString(repository.resolve(file));
        String code = code(source);
        String block = "<!-- region: " + file + "#" + tag + " -->\n```java\n" + code + "```\n";
        String imports = IMPORT.matcher(code).find() ? "" : imports(source, code);
        return imports.isEmpty()
                ? block
                : block + "\n<details><summary>Imports</summary>\n\n```java\n" + imports + "```\n\n</details>\n";
    }

    private String code(String source) {
        String name = Pattern.quote(tag + "[]");
        Matcher region = Pattern.compile("// tag::" + name + "\\n(.*?)// end::" + name, Pattern.DOTALL)
                .matcher(source);
        assertThat(region.find()).as("region %s in %s", tag, file).isTrue();
        return INNER_TAG.matcher(region.group(1)).replaceAll("").stripIndent();
    }

    private String imports(String source, String code) {
        Set<String> words = WORD.matcher(TEXT.matcher(code).replaceAll(""))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
        Set<String> lines = new TreeSet<>(STATIC_FIRST);
        IMPORT.matcher(source)
                .results()
                .filter(line -> words.remove(line.group(1)))
                .forEach(line -> lines.add(line.group()));
        // A test needs no import for the testkit's types in its own package, but the test of a user does.
        String own = PACKAGE.matcher(source).results().findFirst().orElseThrow().group(1);
        words.stream()
                .map(word -> own + "." + word)
                .filter(this::isPublished)
                .forEach(type -> lines.add("import " + type + ";"));
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }

    /** The first letter decides too, because Windows and macOS also find {@code Cluster.java} as {@code cluster.java}. */
    private boolean isPublished(String type) {
        return Character.isUpperCase(type.charAt(type.lastIndexOf('.') + 1))
                && Stream.of("runtime", "core", "junit5", "redis", "spring")
                        .map(module -> "testkit-" + module + "/src/main/java/" + type.replace('.', '/') + ".java")
                        .anyMatch(source -> Files.exists(repository.resolve(source)));
    }
}
