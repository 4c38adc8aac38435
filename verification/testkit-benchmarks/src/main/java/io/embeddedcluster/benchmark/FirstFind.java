package io.embeddedcluster.benchmark;

import io.embeddedcluster.benchmark.row.Figure;
import io.embeddedcluster.benchmark.row.Unit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Builds a service with a bug twice with Maven: as usual, and with an exploration until its first bug.
 *
 * @param application the folder of the services
 * @param jars their class path. The testkit is in no repository, so each build gets the paths of these jars
 */
record FirstFind(Path application, List<String> jars) {

    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final String FIND = "Confirmed after";
    private static final String JUNIT = "junit-jupiter-api-";

    /**
     * Returns the figures of one service.
     *
     * @throws IllegalStateException if its test fails, or if its exploration reports no bug
     */
    List<Figure> measure(String test, String system) throws IOException, InterruptedException {
        double plainSeconds;
        try (WorkFolder folder = WorkFolder.create()) {
            ProcessBuilder build = build(folder, test, false);
            long begin = System.nanoTime();
            folder.run(build, LIMIT);
            plainSeconds = seconds(Duration.ofNanos(System.nanoTime() - begin));
        }
        try (WorkFolder folder = WorkFolder.create()) {
            WorkFolder.Wait wait = folder.runUntil(FIND, build(folder, test, true), LIMIT);
            return List.of(
                    new Figure(system + ": plain build", Unit.SECONDS, plainSeconds),
                    new Figure(system + ": first bug", Unit.SECONDS, seconds(wait.time())),
                    new Figure(
                            system + ": first bug, in plain builds", Unit.COUNT, seconds(wait.time()) / plainSeconds),
                    new Figure(system + ": longest silence", Unit.SECONDS, seconds(wait.longestSilence())));
        }
    }

    private static double seconds(Duration time) {
        return (double) time.toMillis() / 1000;
    }

    private ProcessBuilder build(WorkFolder folder, String test, boolean explores) throws IOException {
        try (Stream<Path> sources = Files.walk(application.resolve("src"))) {
            for (Path source : sources.toList()) {
                Files.copy(source, folder.path().resolve(application.relativize(source)));
            }
        }
        Files.writeString(folder.path().resolve("pom.xml"), pom());
        return new ProcessBuilder("mvn", "-B", "test", "-Dtest=" + test, "-Dembeddedcluster.explore=" + explores)
                .directory(folder.path().toFile());
    }

    /** Surefire chooses its provider by the coordinates of JUnit, so JUnit is an ordinary dependency. */
    private String pom() throws IOException {
        List<String> others = new ArrayList<>(jars);
        others.removeIf(jar -> jar.matches(".*/org/junit/(jupiter|platform)/.*"));
        String junit = jars.stream()
                .map(FirstFind::name)
                .filter(name -> name.startsWith(JUNIT))
                .findFirst()
                .orElseThrow();
        return Files.readString(application.resolve("user-pom.xml"))
                .replace("@JUNIT@", junit.replace(JUNIT, "").replace(".jar", ""))
                .replace(
                        "@JARS@",
                        IntStream.range(0, others.size())
                                .mapToObj(index -> dependency(index, others.get(index)))
                                .collect(Collectors.joining()));
    }

    private static String name(String jar) {
        return Path.of(jar).getFileName().toString();
    }

    private static String dependency(int index, String jar) {
        return "<dependency><groupId>jars</groupId><artifactId>jar-" + index + "</artifactId><version>1</version>"
                + "<scope>system</scope><systemPath>" + jar + "</systemPath></dependency>";
    }
}
