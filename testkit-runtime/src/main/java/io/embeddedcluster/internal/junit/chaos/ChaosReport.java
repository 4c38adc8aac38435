package io.embeddedcluster.internal.junit.chaos;

import io.embeddedcluster.internal.engine.Note;
import io.embeddedcluster.internal.junit.ClusterAtFailure;
import io.embeddedcluster.internal.junit.FailureFile;
import io.embeddedcluster.internal.junit.StoredResource;
import io.embeddedcluster.internal.junit.TestAnnotations;
import io.embeddedcluster.internal.junit.retry.Retries;
import io.embeddedcluster.internal.text.Shown;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.opentest4j.TestAbortedException;

/**
 * Keeps the console of a failed chaos test short. JUnit reports only the first failed run, in few lines. A file gets all failures as a
 * whole, and the output of all runs. If no run fails, the console gets this output at the end.
 *
 * <p>Threading: any thread.
 */
final class ChaosReport implements ClusterAtFailure.Shortening {

    private final ExtensionContext template;
    private final int runCount;
    private final Optional<OutputFile> output;
    private final Set<String> failedRuns = new LinkedHashSet<>();
    private final List<String> lastWords = new ArrayList<>();

    private ChaosReport(ExtensionContext template, int runCount, Optional<OutputFile> output) {
        this.template = template;
        this.runCount = runCount;
        this.output = output;
    }

    /** Begins the report, which ends with the last run. The output of tests that run in parallel stays on the console. */
    static ChaosReport begin(ExtensionContext template, int runCount) {
        ChaosReport report = new ChaosReport(template, runCount, open(template));
        template.getStore(Namespace.create(ChaosReport.class)).put(ChaosReport.class, new StoredResource(report::end));
        ClusterAtFailure.shortenWith(template, report);
        report.output.filter(any -> TestAnnotations.isAlone(template)).ifPresent(OutputFile::takeConsole);
        return report;
    }

    /** A retry that passes must not delete the file of the failure. Without a file, the console gets everything. */
    private static Optional<OutputFile> open(ExtensionContext template) {
        try {
            String ending = Retries.isRetriedInSameJvm(template) ? ".retry.output.txt" : ".output.txt";
            return Optional.of(new OutputFile(FailureFile.of(template, ending)));
        } catch (IOException unwritable) {
            return Optional.empty();
        }
    }

    /** Writes the name of a run before its output, unless the output stays on the console. */
    void runBegins(String name) {
        output.filter(any -> TestAnnotations.isAlone(template))
                .ifPresent(file -> file.add("@ChaosTest " + ChaosTemplate.name(template) + ", " + name + "\n"));
    }

    @Override
    public synchronized Optional<Throwable> shorten(ExtensionContext run, Throwable failure, String report) {
        String name = run.getDisplayName();
        return output.filter(file -> file.add(name + " has failed: " + ShortFailure.whole(failure) + report + "\n\n"))
                .map(file -> {
                    boolean isFirst = failedRuns.isEmpty();
                    boolean hasFailedBefore = !failedRuns.add(name);
                    if (isFirst) {
                        Throwable shorter = ShortFailure.of(
                                failure, run.getRequiredTestMethod().getDeclaringClass());
                        shorter.addSuppressed(
                                new Note("File with the whole failure and all further output: " + file.path()));
                        return shorter;
                    }
                    String line = ShortFailure.firstLine(failure);
                    return hasFailedBefore && name.equals(failedRuns.iterator().next())
                            ? new Note("Afterwards: " + line)
                            : new TestAbortedException("a further failed run; it failed with " + line);
                });
    }

    /** Prints a text after the last run. */
    synchronized void printAtEnd(String text) {
        lastWords.add(Shown.text(text));
    }

    private synchronized void end() throws IOException {
        if (output.isPresent()) {
            output.get().close();
            if (failedRuns.isEmpty()) {
                output.get().moveToConsole();
            } else {
                output.get().hideSecrets();
            }
        }
        if (failedRuns.size() > 1) {
            String count = failedRuns.size() + " of " + runCount + " runs have failed";
            // A build retries only the run that JUnit has reported.
            Retries.keepFailure(template, count);
            System.out.println("@ChaosTest " + ChaosTemplate.name(template) + ": " + count
                    + ". JUnit reports the first of them, and takes the others for aborted.");
        }
        lastWords.forEach(System.out::println); // many tests have no logger
    }
}
