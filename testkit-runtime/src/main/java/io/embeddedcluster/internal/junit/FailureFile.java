package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.engine.ClusterHandle;
import io.embeddedcluster.internal.report.Report;
import java.io.FileOutputStream;
import java.io.FileWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Writes the whole journal of a cluster and its HTML report to files if its test failed. The files are next to the reports of the build,
 * where CI collects them.
 */
final class FailureFile {

    /** One part of JUnit's unique id. The group is its value, without the parameters of a method. */
    private static final Pattern ID_PART = Pattern.compile("\\[(?!engine)[^:]+:([^](]+)[^]]*]");

    /** Windows refuses some of these characters in a name, and a JVM in the locale C refuses all outside of ASCII. */
    private static final Pattern UNSAFE = Pattern.compile("[^\\w.$# ,-]");

    /** File systems allow 255 characters, including the ending. */
    private static final int MOST_NAME_CHARS = 200;

    private FailureFile() {}

    /**
     * Writes the journal, and reports its path to JUnit.
     *
     * @param isFirst true to replace the file of an earlier run; false to append the journal, because the file already has the journal of
     *     another cluster of this test
     * @return the path, or the reason why the file could not be written
     */
    static String writeJournal(ExtensionContext test, ClusterHandle cluster, boolean isFirst) {
        Path file = reports().resolve(fileName(name(test)) + ".journal.txt").toAbsolutePath();
        try {
            Files.createDirectories(file.getParent());
            try (PrintWriter out = new PrintWriter(new FileWriter(file.toFile(), StandardCharsets.UTF_8, !isFirst))) {
                out.println(cluster.describe());
                cluster.journal().entries().forEach(out::println);
            }
        } catch (IOException e) {
            return "could not be written: " + e;
        }
        if (isFirst) {
            test.publishReportEntry("journal", file.toString());
        }
        return file.toString();
    }

    /**
     * Writes the page.
     *
     * @param isFirst true to replace the file of an earlier run; false to add the cluster to the page of another cluster of this test
     * @param beginMicros when the test began, on the clock of the journal
     * @return the path as a URL, which terminals and IDEs can open, or the reason why the file could not be written
     */
    static String writePage(
            ExtensionContext test, ClusterHandle cluster, boolean isFirst, Throwable failure, long beginMicros) {
        try {
            // In a URL, the # before the number of a run would end the path.
            Path file = Files.createDirectories(reports())
                    .resolve(fileName(name(test)).replace("#", "") + ".html");
            Report report = new Report(name(test), failure.toString(), beginMicros);
            try (OutputStream out = new FileOutputStream(file.toFile(), !isFirst)) {
                if (isFirst) {
                    report.write(cluster, out);
                } else {
                    report.append(cluster, out);
                }
            }
            return file.toUri().toString();
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            return "could not be written: " + e;
        }
    }

    /** {@return the class and the method, with the number of the run if there are several} */
    private static String name(ExtensionContext test) {
        return ID_PART.matcher(test.getUniqueId())
                .results()
                .map(part -> part.group(1))
                .collect(Collectors.joining("."));
    }

    /** {@return a name that every file system accepts; a changed name ends with a hash, so that two tests do not share a file} */
    static String fileName(String test) {
        String safe = UNSAFE.matcher(test).replaceAll("_");
        if (safe.equals(test) && safe.length() <= MOST_NAME_CHARS) {
            return test;
        }
        return safe.substring(0, Math.min(safe.length(), MOST_NAME_CHARS)) + "-" + Integer.toHexString(test.hashCode());
    }

    private static Path reports() {
        if (Files.isDirectory(Path.of("target"))) {
            return Path.of("target", "surefire-reports");
        }
        return Files.isDirectory(Path.of("build"))
                ? Path.of("build", "test-results")
                : Path.of(System.getProperty("java.io.tmpdir"));
    }
}
