package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.report.FileName;
import io.embeddedcluster.internal.report.Picture;
import io.embeddedcluster.internal.report.Report;
import io.embeddedcluster.internal.report.Timeline;
import io.embeddedcluster.internal.source.ReportFolder;
import io.embeddedcluster.internal.text.Shown;
import java.io.FileOutputStream;
import java.io.FileWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * Writes the whole journal of a world and its HTML report to files if its test failed. The files are next to the reports of the build,
 * where CI collects them.
 */
public final class FailureFile {
    /** The configuration parameter with the name of a run that repeats a test under the same id. */
    public static final String RUN = FailureFile.class.getName();

    /** One part of JUnit's unique id. The group is its value, without the parameters of a method. */
    private static final Pattern ID_PART = Pattern.compile("\\[(?!engine)[^:]+:([^](]+)[^]]*]");

    private static final Namespace NAMESPACE = Namespace.create(FailureFile.class);

    private FailureFile() {}

    /**
     * Lets the page of this test compare its run with a run without faults.
     *
     * @param failure for the page, because JUnit can get a shorter failure
     */
    public static void compareWith(ExtensionContext test, Picture withoutFaults, Throwable failure) {
        test.getStore(NAMESPACE).put(Picture.class, withoutFaults);
        test.getStore(NAMESPACE).put(String.class, failure.toString());
    }

    /**
     * Writes the journal, and reports its path to JUnit.
     *
     * @return the path, or the reason why the file could not be written
     */
    static String writeJournal(ExtensionContext test, Timeline timeline) {
        Path file = ReportFolder.ofTests().resolve(nameOfRun(test) + ".journal.txt");
        try {
            Files.createDirectories(file.getParent());
            try (PrintWriter out = new PrintWriter(new FileWriter(file.toFile(), StandardCharsets.UTF_8))) {
                out.println(Shown.text(timeline.describe()));
                timeline.entries().forEach(out::println);
            }
        } catch (IOException e) {
            return "could not be written: " + e;
        }
        test.publishReportEntry("journal", file.toString());
        return file.toString();
    }

    /**
     * Writes the page.
     *
     * @param beginMicros when the test began, on the clock of the journal
     * @return the path as a URL, which terminals and IDEs can open, or the reason why the file could not be written
     */
    static String writePage(ExtensionContext test, Timeline timeline, Throwable failure, long beginMicros) {
        try {
            Files.createDirectories(ReportFolder.ofTests());
            Path file = pageOf(test);
            String whole = test.getStore(NAMESPACE).get(String.class, String.class);
            Report report = new Report(name(test), whole == null ? failure.toString() : whole, beginMicros);
            try (OutputStream out = new FileOutputStream(file.toFile())) {
                Picture withoutFaults = test.getStore(NAMESPACE).get(Picture.class, Picture.class);
                report.write(timeline, withoutFaults == null ? Picture.NONE : withoutFaults, out);
            }
            return file.toUri().toString();
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            return "could not be written: " + e;
        }
    }

    /** {@return the path of the page of a test} In a URL, the # before the number of a run would end the path. */
    public static Path pageOf(ExtensionContext test) {
        return ReportFolder.ofTests().resolve(nameOfRun(test).replace("#", "") + ".html");
    }

    static boolean isOfFind(ExtensionContext test) {
        return test.getStore(NAMESPACE).get(Picture.class) != null;
    }

    /** Writes what the application has printed in the run of a find. Returns the text for the console, which is the output itself if the file cannot be written. */
    public static String writeOutput(ExtensionContext test, String run, String printed) {
        String output = Shown.output(printed);
        try {
            return output.isBlank()
                    ? ""
                    : "Output of the application: "
                            + Files.writeString(
                                    Files.createDirectories(ReportFolder.ofTests())
                                            .resolve(FileName.ofTest(name(test) + "." + FileName.ofWords(run))
                                                    + ".output.txt"),
                                    output)
                            + "\n";
        } catch (IOException unwritable) {
            return output;
        }
    }

    /** {@return the path of another file for this test, in a folder that exists} */
    public static Path of(ExtensionContext test, String ending) throws IOException {
        return Files.createDirectories(ReportFolder.ofTests()).resolve(FileName.ofTest(name(test)) + ending);
    }

    /** All nested runs of a test have its id, so the name of the run keeps the files of two finds apart. */
    private static String nameOfRun(ExtensionContext test) {
        Optional<String> run = test.getConfigurationParameter(RUN).map(name -> "." + FileName.ofWords(name));
        return FileName.ofTest(name(test) + run.orElse(""));
    }

    /** {@return the class and the method, with the number of the run if there are several} */
    private static String name(ExtensionContext test) {
        return ID_PART.matcher(test.getUniqueId())
                .results()
                .map(part -> part.group(1))
                .collect(Collectors.joining("."));
    }
}
