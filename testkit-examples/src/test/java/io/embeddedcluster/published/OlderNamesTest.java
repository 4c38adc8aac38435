package io.embeddedcluster.published;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A newcomer meets one name for one thing. The older names stay, but neither the Javadoc nor an example shows them. */
class OlderNamesTest {

    private static final Pattern OLDER_NAME = Pattern.compile(
            "\\b(Cluster|Redis|Rabbit|Jms|RocketMq|ZeroMq)(Scope|Resource)\\b"
                    + "|junit5\\.ChaosTest|embeddedcluster\\.Effects|serveAnd(Reset|Close)|serve-and-(reset|close)|reset-request");

    /** The sources of all modules, by their paths. */
    private static final Map<String, String> SOURCES = new TreeMap<>();

    @BeforeAll
    static void readSources() throws IOException {
        for (Path parent : List.of(Path.of(".."), Path.of("../verification"))) {
            try (DirectoryStream<Path> modules = Files.newDirectoryStream(parent, "testkit-*")) {
                for (Path module : modules) {
                    if (Files.isDirectory(module.resolve("src")) && !module.endsWith("testkit-published")) {
                        read(module.resolve("src"));
                    }
                }
            }
        }
    }

    private static void read(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".java")).toList()) {
                SOURCES.put(file.toString().replace('\\', '/'), Files.readString(file));
            }
        }
    }

    private static List<String> api(Predicate<String> text) {
        return SOURCES.keySet().stream()
                .filter(path -> path.matches("\\.\\./testkit-.*/src/main/.*") && !path.contains("/internal/"))
                .filter(path -> text.test(SOURCES.get(path)))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "ChaosTest, world.junit.ChaosTest",
        "Effects, world.Effects",
        "EffectsCheck, world.EffectsCheck",
        "\\w+Resource, world.junit.WorldResource",
        "\\w+Scope, world.Lifetime"
    })
    void olderTypesAreHiddenAndPointToTheChosenType(String names, String chosen) {
        String chosenFile = chosen.replace('.', '/') + ".java";
        List<String> types =
                api(Pattern.compile("\npublic (\\S+ ){1,2}" + names + "\\b").asPredicate());

        assertThat(types)
                .filteredOn(path -> !path.endsWith(chosenFile))
                .isNotEmpty()
                .allSatisfy(path -> assertThat(SOURCES.get(path))
                        .containsPattern("\\* @hidden\\R \\*/")
                        .contains("{@link io.embeddedcluster." + chosen + "}"));
    }

    @Test
    void ownersOfSpringAreHidden() {
        assertThat(api(Pattern.compile("\npublic final class \\w+Owner ").asPredicate()))
                .isNotEmpty()
                .allSatisfy(path -> assertThat(SOURCES.get(path)).containsPattern("\\* @hidden\\R \\*/"));
    }

    /** An IDE offers both types of one name. No other name is deprecated, because a warning breaks a build with {@code -Werror}. */
    @Test
    void onlyTypesWhoseNameExistsTwiceAreDeprecated() {
        assertThat(api(Pattern.compile("\n@Deprecated\\R").asPredicate()))
                .containsExactly(
                        "../testkit-core/src/main/java/io/embeddedcluster/Effects.java",
                        "../testkit-core/src/main/java/io/embeddedcluster/EffectsCheck.java",
                        "../testkit-junit5/src/main/java/io/embeddedcluster/junit5/ChaosTest.java")
                .allSatisfy(path -> assertThat(SOURCES.get(path))
                        .containsPattern("@deprecated \\w+ \\{@link io\\.embeddedcluster\\.world\\."));
    }

    @Test
    void examplesUseNoOlderName() {
        assertThat(SOURCES.keySet())
                .filteredOn(
                        path -> path.contains("/examples/") || SOURCES.get(path).contains("// tag" + "::"))
                .isNotEmpty()
                .filteredOn(path -> OLDER_NAME.matcher(SOURCES.get(path)).find())
                .isEmpty();
    }
}
