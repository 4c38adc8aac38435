package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.benchmark.peer.Peer;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** How long a pipeline waits for the stand-alone program with three brokers, three quorum nodes and a topic, compared with {@code java -version}. */
final class ProgramStart implements Measurement {

    private static final int STARTS = 5;

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        Path library = Path.of(Cluster.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        String jar = library.resolveSibling("testkit-standalone.jar").toString();
        ProcessBuilder script = program("sh", jar);
        nanosUntilReady(script); // writes the archive of classes
        compare("start of the stand-alone program", script, figures);
        compare("start with java -jar, without the archive", program(Java.PROGRAM, "-jar", jar), figures);
    }

    private static ProcessBuilder program(String... command) {
        ProcessBuilder program = new ProcessBuilder(command);
        program.command().addAll(List.of("start", "--brokers", "3", "--quorum", "3", "--topic", "orders:3:3"));
        program.environment().put("JAVA_HOME", System.getProperty("java.home"));
        program.environment().put("XDG_CACHE_HOME", System.getProperty("java.io.tmpdir"));
        return program;
    }

    private static void compare(String title, ProcessBuilder program, Figures figures)
            throws IOException, InterruptedException {
        long[] programNanos = new long[STARTS];
        long[] versionNanos = new long[STARTS];
        for (int i = 0; i < STARTS; i++) {
            programNanos[i] = nanosUntilReady(program);
            long begin = System.nanoTime();
            new ProcessBuilder(Java.PROGRAM, "-version").start().waitFor();
            versionNanos[i] = System.nanoTime() - begin;
        }
        figures.addMedianMillis(title, programNanos);
        figures.add(
                title + ", in runs of java -version",
                Unit.COUNT,
                Figures.percentile(50, programNanos) / (double) Figures.percentile(50, versionNanos));
    }

    private static long nanosUntilReady(ProcessBuilder command) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        Process process = command.redirectErrorStream(true).start();
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            if (output.lines().noneMatch("ready"::equals)) {
                throw new IllegalStateException(command.command() + " ended before it was ready");
            }
            long nanos = System.nanoTime() - begin;
            process.getOutputStream().close();
            process.waitFor();
            return nanos;
        }
    }
}
