package io.embeddedcluster.internal.source;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A folder or jar of classes, and what the layout of a build says about it.
 *
 * @param module the folder of the module; empty for a jar of a repository, and for an unknown layout
 * @param sourceSet as Gradle names it, also for other tools
 */
record Output(Path path, Optional<Path> module, String sourceSet) {

    private static final String MAIN = "main";
    private static final String TEST = "test";
    private static final String FIXTURES = "testFixtures";

    private static final Map<String, String> SYNONYMS =
            Map.of("classes", MAIN, "production", MAIN, "test-classes", TEST);

    /** @param module the replacement that gives the folder of the module */
    private record Layout(Pattern folder, String module) {
        Layout(String folder, String module) {
            this(Pattern.compile("^" + folder + "$"), module);
        }
    }

    // Reference exploration#modules: The testkit ignores the names of the modules. It distinguishes main classes from
    // test classes by the output folders of Maven, Gradle, sbt, IntelliJ and Eclipse.
    private static final List<Layout> LAYOUTS = List.of(
            // Gradle, also with another folder for its build, and with Kotlin's annotation processors
            new Layout("(.+?)(/build)?/classes/(java|kotlin|groovy|scala)(/jvm)?/(?<set>[^/]+)", "$1"),
            new Layout("(.+)/build/(classes/[^/]+|tmp/kapt3/classes)/(?<set>[^/]+)", "$1"),
            // Maven and sbt
            new Layout("(.+)/target(/scala-[^/]+)?/(?<set>[^/]+)", "$1"),
            // IntelliJ, with and without Gradle
            new Layout("(.+)/out/(?<set>[^/]+)/classes", "$1"),
            new Layout("(.+/out)/(?<set>production|test)/([^/]+)", "$1/$3"),
            // Maven with another folder for its build
            new Layout("(.+)/(?<set>classes|test-classes)", "$1"),
            // Eclipse and Visual Studio Code with Gradle
            new Layout("(.+)/bin/(?<set>[^/]+)", "$1"));

    private static final Pattern JAR_OF_MODULE = Pattern.compile("(.+)/(target(?:/scala-[^/]+)?|build/libs)/[^/]+");
    private static final List<String> CLASSIFIERS_OF_TESTS = List.of("-tests.jar", "-test-fixtures.jar");

    static Output ofFolder(Path folder) {
        for (Layout layout : LAYOUTS) {
            Matcher parts = layout.folder().matcher(withSlashes(folder));
            if (parts.matches()) {
                String set = SYNONYMS.getOrDefault(parts.group("set"), parts.group("set"));
                return new Output(folder, Optional.of(Path.of(parts.replaceFirst(layout.module()))), set);
            }
        }
        return new Output(folder, Optional.empty(), MAIN);
    }

    /** Gradle names a jar without a version after its module, which can end like a classifier. */
    static Output ofJar(Path jar) {
        Matcher parts = JAR_OF_MODULE.matcher(withSlashes(jar));
        Optional<Path> module = parts.matches() ? Optional.of(Path.of(parts.group(1))) : Optional.empty();
        String name = String.valueOf(jar.getFileName());
        boolean isOfTests = CLASSIFIERS_OF_TESTS.stream().anyMatch(name::endsWith)
                && module.filter(folder -> name.equals(folder.getFileName() + ".jar"))
                        .isEmpty();
        return new Output(jar, module, isOfTests ? TEST : MAIN);
    }

    private static String withSlashes(Path path) {
        return path.toString().replace(File.separatorChar, '/');
    }

    boolean isMain() {
        return sourceSet.equals(MAIN);
    }

    /** A source set with another name can serve either side. */
    boolean isOfTests() {
        return sourceSet.equals(TEST) || sourceSet.equals(FIXTURES);
    }

    /** {@return the folders into which the compilers have written the classes of the same module} */
    List<Output> foldersOfModule() {
        return module.stream()
                .flatMap(folder -> Stream.concat(
                        Stream.of("target/classes", "target/test-classes", "out/production/classes", "bin/main")
                                .map(folder::resolve),
                        inside(folder.resolve("build/classes")).flatMap(Output::inside)))
                .filter(Files::isDirectory)
                .map(Output::ofFolder)
                .toList();
    }

    private static Stream<Path> inside(Path folder) {
        return Stream.ofNullable(folder.toFile().listFiles())
                .flatMap(Stream::of)
                .map(File::toPath);
    }

    /** {@return whether this folder has the file of a class} */
    boolean has(Class<?> type) {
        return Files.exists(path.resolve(type.getName().replace('.', '/') + ".class"));
    }

    /** {@return whether this jar lies in the repository of Maven or the cache of Gradle, under the name of this artifact} */
    boolean isArtifact(String name) {
        return withSlashes(path)
                .matches(".*/" + Pattern.quote(name) + "/([^/]+)/(\\p{XDigit}+/)?" + Pattern.quote(name) + "-[^/]+");
    }

    /** {@return the output in words, as in {@code the module billing}} */
    String words() {
        return module.map(folder ->
                        (isMain() ? "" : "the source set " + sourceSet + " of ") + "the module " + folder.getFileName())
                .orElseGet(() -> Files.isDirectory(path) ? "the folder " + path : "the jar " + path.getFileName());
    }
}
