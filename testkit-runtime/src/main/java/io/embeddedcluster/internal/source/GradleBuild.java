package io.embeddedcluster.internal.source;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the dependencies from the scripts of a project. A script is a program, so this class knows only plain declarations, such as
 * {@code testImplementation(project(":support"))}, in the script of the module itself.
 */
final class GradleBuild {

    /** A text can contain the beginning of a comment, as in a URL or a pattern of files. */
    private static final Pattern TEXT_OR_COMMENT =
            Pattern.compile("(\"[^\"\\n]*\"|'[^'\\n]*')|//[^\\n]*|(?s:/\\*.*?\\*/)");

    private static final Pattern DECLARATION = Pattern.compile("\\b(?<configuration>\\w+)[\"']?[ \\t]*[( \\t]\\s*(?:"
            + "project\\s*\\(\\s*(?:path\\s*[:=]\\s*)?[\"']:(?<path>[\\w.:-]+)[\"']\\s*\\)"
            + "|projects\\.(?<accessor>[\\w.]+)"
            + "|[\"'][\\w.-]+:(?<artifact>[\\w.-]+)(?::[^\"':]*)?[\"'])");

    private static final String KINDS = "(?i:api|implementation|compileOnly|runtimeOnly)";

    /** The dependencies of a test suite have the names of the configurations of the main sources. */
    private static final Pattern SUITES = Pattern.compile("\\b(testing|suites)\\b[^\\n{]*\\{");

    private final Path root;
    private final Pattern ofTests;

    /** @param sourceSet of the test */
    GradleBuild(Path module, String sourceSet) {
        this.root = Stream.iterate(module, Objects::nonNull, Path::getParent)
                .filter(folder -> script(folder, "settings").isPresent())
                .findFirst()
                .orElse(module);
        this.ofTests = Pattern.compile("(test|testFixtures|" + Pattern.quote(sourceSet) + ")" + KINDS);
    }

    List<Dependency> dependenciesOf(Path module) {
        String script =
                TEXT_OR_COMMENT.matcher(script(module, "build").orElse("")).replaceAll("$1");
        List<Dependency> all = new ArrayList<>();
        Matcher declaration = DECLARATION.matcher(script);
        while (declaration.find()) {
            String configuration = declaration.group("configuration");
            if (ofTests.matcher(configuration).matches()) {
                all.add(dependency(declaration, true));
            } else if (configuration.matches(KINDS)) {
                all.add(dependency(declaration, isInSuite(script.substring(0, declaration.start()))));
            }
        }
        return all;
    }

    private static boolean isInSuite(String before) {
        return SUITES.matcher(before).results().anyMatch(suites -> {
            int depth = 1;
            for (int index = suites.end(); index < before.length() && depth > 0; index++) {
                depth += before.charAt(index) == '{' ? 1 : before.charAt(index) == '}' ? -1 : 0;
            }
            return depth > 0;
        });
    }

    private Dependency dependency(Matcher declaration, boolean isForTests) {
        if (declaration.group("artifact") != null) {
            return new Dependency(declaration.group("artifact"), Optional.empty(), isForTests);
        }
        Path module = declaration.group("path") != null
                ? root.resolve(declaration.group("path").replace(':', '/'))
                : ofAccessor(declaration.group("accessor").replace('.', '/'));
        return new Dependency(String.valueOf(module.getFileName()), Optional.of(module), isForTests);
    }

    /** The accessor {@code testSupport} can stand for three names. */
    private Path ofAccessor(String path) {
        return Stream.of("-$0", "_$0")
                .map(words -> root.resolve(path.replaceAll("[A-Z]", words).toLowerCase(Locale.ROOT)))
                .filter(Files::isDirectory)
                .findFirst()
                .orElse(root.resolve(path));
    }

    private static Optional<String> script(Path folder, String name) {
        for (String ending : List.of(".gradle.kts", ".gradle")) {
            try {
                return Optional.of(Files.readString(folder.resolve(name + ending), StandardCharsets.ISO_8859_1));
            } catch (IOException missing) {
                // The script has the other ending, or the folder has no script.
            }
        }
        return Optional.empty();
    }
}
