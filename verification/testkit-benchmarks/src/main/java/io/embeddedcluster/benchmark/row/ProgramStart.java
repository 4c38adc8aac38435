package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.benchmark.peer.Peer;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** How long a pipeline waits for the stand-alone program with three brokers and three quorum nodes, compared with a JVM that does nothing. */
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
        String javaHome = System.getProperty("java.home");
        ProcessBuilder program = new ProcessBuilder("sh", jar, "start", "--brokers", "3", "--quorum", "3");
        program.environment().put("JAVA_HOME", javaHome);
        program.environment().put("XDG_CACHE_HOME", System.getProperty("java.io.tmpdir"));
        ProcessBuilder empty = new ProcessBuilder(
                Path.of(javaHome, "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Empty.class.getName());
        nanosUntilReady(program); // writes the archive of classes
        long[] programNanos = new long[STARTS];
        long[] emptyNanos = new long[STARTS];
        for (int i = 0; i < STARTS; i++) {
            programNanos[i] = nanosUntilReady(program);
            emptyNanos[i] = nanosUntilReady(empty);
        }
        figures.addMedianMillis("start of the stand-alone program", programNanos);
        figures.add(
                "the same, in starts of an empty JVM",
                Unit.COUNT,
                Figures.percentile(50, programNanos) / (double) Figures.percentile(50, emptyNanos));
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

    /** The empty JVM. */
    static final class Empty {

        private Empty() {}

        public static void main(String[] arguments) {
            System.out.println("ready");
        }
    }
}
