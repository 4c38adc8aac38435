package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.report.Report;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The result of an exploration, with the page of a run without faults. */
public final class Explored {

    private final Summary summary;
    private final byte[] page;
    private final Map<String, AssertionError> failuresOfWorkers;
    private final Optional<Duration> timeInWorker;

    Explored(
            Summary summary,
            byte[] page,
            Map<String, AssertionError> failuresOfWorkers,
            Optional<Duration> timeInWorker) {
        this.summary = summary;
        this.page = page;
        this.failuresOfWorkers = failuresOfWorkers;
        this.timeInWorker = timeInWorker;
    }

    /** {@return the result for a test that could not be explored} */
    public static Explored notAtAll(ExplorationSpec spec, String obstacle) {
        return new Explored(
                new Summary(
                        spec.test(), spec.shard(), 0, Duration.ZERO, List.of(), obstacle, List.of(), List.of(), false),
                new byte[0],
                Map.of(),
                Optional.empty());
    }

    static byte[] pageOf(String test, JoinedWorld world) {
        ByteArrayOutputStream page = new ByteArrayOutputStream();
        try {
            new Report(test + ", without faults", "", 0).write(world.timeline(), page);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return page.toByteArray();
    }

    /** {@return the same result for a test that has not asked for its exploration} */
    public Explored bySwitch() {
        return new Explored(
                new Summary(
                        summary.test(),
                        summary.shard(),
                        summary.runCount(),
                        summary.time(),
                        summary.rows(),
                        summary.obstacle(),
                        summary.remarks(),
                        summary.untriedKinds(),
                        true),
                page,
                failuresOfWorkers,
                timeInWorker);
    }

    /** {@return what the exploration has tried} */
    public Summary summary() {
        return summary;
    }

    /** {@return by the name of the case, the failures that the caller must report: finds whose runs are too long for real time, and defects of nodes} */
    public Map<String, AssertionError> failuresOfWorkers() {
        return failuresOfWorkers;
    }

    /** {@return how long the test needs without faults, if only workers have run it so} */
    public Optional<Duration> timeInWorker() {
        return timeInWorker;
    }

    /**
     * Writes the page and the file for tools.
     *
     * @return the summary with the paths of the files, or with the reason why they could not be written
     */
    public String write(ResultFiles files) {
        try {
            Path json = Files.writeString(files.summary(summary.shard()), SummaryFile.json(summary));
            return summary.text()
                    + (page.length == 0 ? "" : "Page: " + writePage(files.page(summary.shard())) + "\n")
                    + "File for tools: " + json;
        } catch (IOException e) {
            return summary.text() + "The files could not be written: " + e;
        }
    }

    private URI writePage(Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            out.write(page);
            Report.appendExploration(summary.text(), out);
        }
        return file.toUri();
    }
}
