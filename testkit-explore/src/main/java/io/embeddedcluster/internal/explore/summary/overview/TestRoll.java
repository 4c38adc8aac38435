package io.embeddedcluster.internal.explore.summary.overview;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides whether a build ends without a result. A JVM does not know whether a further module, a further fork or Failsafe follows. So each JVM
 * enters its test classes into a file, and the build is over when the file has each test class of the project.
 */
public final class TestRoll {

    private static final String FILE = "explored-classes.list";

    /** No class has this name. */
    private static final String HAS_RESULT = "has a result";

    private static final Pattern TEST_SOURCE =
            Pattern.compile("(?:.*/)?src/[^/]*[tT]est[^/]*/(?:.*/)?(?<name>\\w+)\\.(java|kt)");
    private static final Pattern TEST_NAME = Pattern.compile(".*(Test|Tests|IT)");
    private static final Pattern TEST_METHOD = Pattern.compile("@(Parameterized|Repeated|Explore)?Test(Factory)?\\b");
    private static final Pattern NO_SOURCES = Pattern.compile("\\..+|target|build|node_modules");

    private final Build build;

    /** @param module the folder of this JVM's module */
    public TestRoll(Path module) {
        build = Build.of(module);
    }

    // Reference settings#tests-that-are-not-explored: To fail a build in which no run has [a clear
    // result](../explore-results.md#not-judged), the testkit must recognize the last test class. It learns the classes
    // of the build from your source folders and from Maven's `-Dtest=Name`. It misses the last class if another filter
    // leaves a class out, or if it cannot see the results of the other test JVMs. It then only prints a message, and
    // the build passes.
    /**
     * Enters the tests of this JVM so far.
     *
     * @param classes the simple names of its test classes, and of their superclasses
     * @param hasResult whether it has judged a case, or fails the build already
     * @param selection the value of Surefire's property {@code test}, or an empty text
     * @return whether no test can follow, and no JVM has had a result
     */
    public boolean endsWithoutResult(Collection<String> classes, boolean hasResult, String selection) {
        Set<String> entered = new TreeSet<>(classes);
        if (hasResult) {
            entered.add(HAS_RESULT);
        }
        try {
            if (build.isOneRunOfMaven()) {
                String head = build.id() + " " + build.begin() + "\n";
                SharedFile.change(Files.createDirectories(build.folder()).resolve(FILE), earlier -> {
                    if (earlier.startsWith(head)) {
                        earlier.lines().skip(1).forEach(entered::add);
                    }
                    return head + String.join("\n", entered);
                });
            }
            if (entered.contains(HAS_RESULT)) {
                return false;
            }
            Set<String> expected = selected(testsIn(build.project()), selection);
            return !expected.isEmpty() && entered.containsAll(expected);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot tell whether further tests follow in this build", e);
        }
    }

    /** A pattern can stand for any class. */
    private static Set<String> selected(Set<String> tests, String selection) {
        List<String> names = Stream.of(selection.split(","))
                .map(name -> name.strip().replaceFirst("#.*", "").replaceFirst(".*\\.", ""))
                .toList();
        return tests.containsAll(names) ? Set.copyOf(names) : tests;
    }

    private static Set<String> testsIn(Path project) throws IOException {
        Set<String> names = new HashSet<>();
        Files.walkFileTree(project, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                String path = inProject(folder);
                boolean isPackage = ("/" + path).contains("/src/");
                return !isPackage
                                && NO_SOURCES
                                        .matcher(path.replaceFirst(".*/", ""))
                                        .matches()
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Matcher source = TEST_SOURCE.matcher(inProject(file));
                if (source.matches()
                        && (TEST_NAME.matcher(source.group("name")).matches()
                                || TEST_METHOD
                                        .matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                                        .find())) {
                    names.add(source.group("name"));
                }
                return FileVisitResult.CONTINUE;
            }

            // The compiler could not read the tests in such a folder either.
            @Override
            public FileVisitResult visitFileFailed(Path file, IOException unreadable) {
                return FileVisitResult.CONTINUE;
            }

            private String inProject(Path path) {
                return project.relativize(path).toString().replace('\\', '/');
            }
        });
        return names;
    }
}
