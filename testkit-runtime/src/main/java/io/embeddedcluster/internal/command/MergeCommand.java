package io.embeddedcluster.internal.command;

import io.embeddedcluster.internal.bridge.Explorer;
import io.embeddedcluster.internal.bridge.ProgramExplorer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command that joins the results of the jobs of a pipeline. */
@Command(
        name = "merge",
        description =
                "Joins the results of explorations, and prints one summary for each test. Exits with 1 if a test has shown a bug, if no case of a test could be judged, or if a shard is missing.")
public final class MergeCommand implements Callable<Integer> {

    @Parameters(
            arity = "1..*",
            paramLabel = "<path>",
            description = "Files that end in " + Explorer.SUMMARY_ENDING + ", or folders with such files.")
    private List<Path> paths = new ArrayList<>();

    @Option(names = "--fail", paramLabel = "<results>", description = "What gives the status 1, as for explore.")
    private @Nullable String fail;

    @Spec
    private @Nullable CommandSpec spec;

    // Reference programs#explorations: `merge`, which joins the results of CI jobs that have split an exploration with
    // `--shard` | It exits with 1 if there is a bug, or if the result of a job is missing or repeated. It also exits
    // with 1 if a test command, an `@ExploreTest` or the whole build has no run with a fault that [proves or excludes a
    // bug](../explore-results.md#not-judged)
    @Override
    public Integer call() throws IOException {

        Set<Path> files = new TreeSet<>();
        for (Path path : paths) {
            files.addAll(filesAt(path));
        }
        Path first = paths.get(0).toRealPath();
        Path folder = Files.isDirectory(first) ? first : first.resolveSibling("");
        return ProgramExplorer.get()
                        .merge(
                                files,
                                fail,
                                folder,
                                Objects.requireNonNull(spec).commandLine().getOut())
                ? CommandLine.ExitCode.OK
                : CommandLine.ExitCode.SOFTWARE;
    }

    private static List<Path> filesAt(Path path) throws IOException {
        if (Files.isRegularFile(path)) {
            return List.of(path.toRealPath());
        }
        try (Stream<Path> all = Files.isDirectory(path) ? Files.walk(path.toRealPath()) : Stream.empty()) {
            List<Path> files = all.filter(file -> file.toString().endsWith(Explorer.SUMMARY_ENDING))
                    .toList();
            if (files.isEmpty()) {
                throw new IllegalArgumentException(path + " (expected: a file that ends in " + Explorer.SUMMARY_ENDING
                        + ", or a folder with such files)");
            }
            return files;
        }
    }
}
