package io.embeddedcluster.internal.explore.summary.overview;

import io.embeddedcluster.internal.explore.summary.Summary;
import io.embeddedcluster.internal.explore.summary.SummaryFile;
import io.embeddedcluster.internal.source.ReportFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One run of Maven or Gradle, with all its modules and JVMs.
 *
 * @param project the folder of the top project
 * @param folder for the page
 * @param id the same in all JVMs of the build
 * @param begin older files for tools belong to earlier builds
 */
record Build(Path project, Path folder, long id, Instant begin) {

    /** Lists the files for tools that the JVMs of the latest builds have written, one path in each line. */
    private static final String LIST = "explorations.list";

    /** {@return the build of this JVM} The nearest Java process above it is the build tool. Without such a process, the JVM is the whole build. */
    static Build of(Path module) {
        ProcessHandle self = ProcessHandle.current();
        ProcessHandle tool = Stream.iterate(
                        self.parent(), Optional::isPresent, above -> above.flatMap(ProcessHandle::parent))
                .flatMap(Optional::stream)
                .filter(above -> above.info().command().orElse("").matches(".*[/\\\\]javaw?(\\.exe)?"))
                .findFirst()
                .orElse(self);
        return new Build(
                topOf(module),
                folderOf(module),
                tool.pid(),
                tool.info().startInstant().orElse(Instant.MAX));
    }

    /** {@return the output folder of the top project} */
    static Path folderOf(Path module) {
        if (Files.isDirectory(module.resolve("target"))) {
            return topOfMaven(module).resolve("target");
        }
        if (!Files.isDirectory(module.resolve("build"))) {
            return ReportFolder.of(module);
        }
        return topOfGradle(module).resolve("build");
    }

    private static Path topOf(Path module) {
        return Files.exists(module.resolve("pom.xml")) ? topOfMaven(module) : topOfGradle(module);
    }

    private static Path topOfGradle(Path module) {
        return upFrom(module)
                .filter(above -> Files.exists(above.resolve("settings.gradle"))
                        || Files.exists(above.resolve("settings.gradle.kts")))
                .findFirst()
                .orElse(module);
    }

    private static Path topOfMaven(Path module) {
        return upFrom(module)
                .skip(1)
                .filter(above -> hasModule(above, module))
                .findFirst()
                .map(Build::topOfMaven)
                .orElse(module);
    }

    private static Stream<Path> upFrom(Path folder) {
        return Stream.iterate(folder, Objects::nonNull, Path::getParent);
    }

    private static boolean hasModule(Path project, Path module) {
        String name = project.relativize(module).toString().replace('\\', '/');
        try {
            return new String(Files.readAllBytes(project.resolve("pom.xml")), StandardCharsets.UTF_8)
                    .contains("<module>" + name + "</module>");
        } catch (IOException noProject) {
            return false;
        }
    }

    /**
     * Adds the explorations of this JVM to the page and to the summary of the job.
     *
     * @param own files for tools, with absolute paths
     * @return lines for the console
     */
    List<String> add(Collection<Path> own, Optional<JobSummary> job) {
        List<String> lines = new ArrayList<>();
        try {
            SharedFile.change(Files.createDirectories(folder).resolve(LIST), listed -> {
                // The system can report the start of a process a little late.
                Instant since = Stream.concat(Stream.of(begin), own.stream().flatMap(file -> timeOf(file).stream()))
                        .min(Instant::compareTo)
                        .orElseThrow();
                Set<Path> files = Stream.concat(listed.lines().map(Path::of), own.stream())
                        .filter(file -> timeOf(file)
                                .filter(time -> !time.isBefore(since))
                                .isPresent())
                        .collect(Collectors.toCollection(TreeSet::new));
                if (!files.isEmpty()) {
                    Overview all = overview(files, since);
                    lines.addAll(
                            new ClosingLines((isOneRunOfMaven() ? all : overview(Set.copyOf(own), since)).summaries())
                                    .lines());
                    lines.addAll(all.publish(folder, id, job));
                }
                return files.stream().map(file -> file + "\n").collect(Collectors.joining());
            });
        } catch (IOException | IllegalArgumentException e) {
            lines.add("The page of all explorations could not be written: " + e);
        }
        return lines;
    }

    // Reference settings#tests-that-are-not-explored: With `mvn` on Linux or macOS, one list has the unexplored tests
    // of all modules and forked JVMs. With Gradle, `mvnd` or an IDE, and on Windows, each test JVM sees and lists only
    // its own tests.
    /**
     * A daemon or an IDE outlives its builds, so its list can have the explorations of earlier builds. So only {@code mvn} on Linux or macOS prints one
     * list of the unexplored tests for all modules and forks. With other tools and systems, each JVM prints its own list.
     */
    boolean isOneRunOfMaven() {
        return ProcessHandle.of(id)
                .flatMap(tool -> tool.info().commandLine())
                .filter(line -> line.contains("classworlds.launcher") && !line.contains("mvnd"))
                .isPresent();
    }

    private static Optional<Instant> timeOf(Path file) {
        try {
            return Optional.of(Files.getLastModifiedTime(file).toInstant());
        } catch (IOException isGone) {
            return Optional.empty();
        }
    }

    private static Overview overview(Set<Path> files, Instant since) {
        Map<Path, Summary> read = new TreeMap<>();
        List<String> remarks = new ArrayList<>(List.of("The list has the explorations that have ended since "
                + since.truncatedTo(ChronoUnit.SECONDS) + ", in the JVMs that have finished their tests."));
        for (Path file : files) {
            try {
                read.put(file.toRealPath(), SummaryFile.read(file));
            } catch (IOException | IllegalArgumentException damage) {
                remarks.add("The list lacks an exploration, because its file cannot be read: " + damage.getMessage());
            }
        }
        return new Overview(List.copyOf(read.values()), read, remarks);
    }
}
