package io.embeddedcluster.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.assertj.core.util.Throwables;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** A page of {@code docs/recipes}. It shows a test, a {@code diff} that breaks this test, and the output of the broken test. */
public record Recipe(Path page) {

    private static final Path REPOSITORY = Stream.iterate(
                    Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent)
            .filter(folder -> Files.isDirectory(folder.resolve("docs/recipes")))
            .findFirst()
            .orElseThrow();

    /** The folder with the pages of all recipes. */
    public static final Path FOLDER = REPOSITORY.resolve("docs/recipes");

    private static final Pattern TEST_FILE = Pattern.compile("<!-- region: (\\S+)#");
    private static final Pattern DIFF = Pattern.compile("```diff\n(.*?)```", Pattern.DOTALL);
    private static final Pattern OUTPUT = Pattern.compile("```text\n(.*?)```", Pattern.DOTALL);

    /** A piece of the test, and the lines that replace this piece. */
    private static final Pattern CHANGE = Pattern.compile("^- (.*)\n((?:\\+ .*\n)*)", Pattern.MULTILINE);

    /** Breaks the test as the page says, compiles it into a folder, and checks that it fails with the output of the page. */
    public void assertBrokenTestFailsAsShown(Path folder) throws IOException, ClassNotFoundException {
        Optional<Throwable> failure = runBrokenTest(folder);

        assertThat(failure).as("failure of the broken test of %s", this).isPresent();
        assertThat(Throwables.getStackTrace(failure.orElseThrow())).containsSubsequence(shownOutput());
    }

    /** {@return the pieces of the output that the page shows; {@code …} stands for omitted text} */
    private List<String> shownOutput() throws IOException {
        return List.of(first(OUTPUT).strip().split("\\s*[…\n][…\\s]*"));
    }

    /** Compiles the broken test into a folder, and runs it. {@return its first failure} */
    private Optional<Throwable> runBrokenTest(Path folder) throws IOException, ClassNotFoundException {
        Path file = REPOSITORY.resolve(first(TEST_FILE));
        String source = broken(Files.readString(file));
        compile(Files.writeString(folder.resolve(file.getFileName()), source), folder);

        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {folder.toUri().toURL()}, previous)) {
            thread.setContextClassLoader(loader); // for Spring
            String name = "shop." + file.getFileName().toString().replace(".java", "");
            return EngineTestKit.engine(source.contains("@Property") ? "jqwik" : "junit-jupiter")
                    .selectors(selectClass(loader.loadClass(name)))
                    .execute()
                    .allEvents()
                    .failed()
                    .map(event -> event.getRequiredPayload(TestExecutionResult.class))
                    .flatMap(result -> result.getThrowable().stream())
                    .findFirst();
        } finally {
            thread.setContextClassLoader(previous);
        }
    }

    /** The broken test has a package of its own, as the test of a user has. */
    private String broken(String source) throws IOException {
        String broken = source.replaceFirst("package \\S+;", "package shop;");
        for (MatchResult change : CHANGE.matcher(first(DIFF)).results().toList()) {
            assertThat(broken).as("the test of %s", this).containsOnlyOnce(change.group(1));
            broken = broken.replace(
                    change.group(1), change.group(2).replaceAll("(?m)^\\+ ", "").strip());
        }
        return broken;
    }

    private static void compile(Path source, Path folder) {
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        String[] arguments = {"-proc:none", "-encoding", "UTF-8", "-d", folder.toString(), source.toString()};
        int status = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments);
        assertThat(status)
                .as("status of the compiler, which has printed: %s", errors)
                .isZero();
    }

    private String first(Pattern block) throws IOException {
        return block.matcher(Files.readString(page))
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(this + " lacks " + block))
                .group(1);
    }

    @Override
    public String toString() {
        return page.getFileName().toString();
    }
}
