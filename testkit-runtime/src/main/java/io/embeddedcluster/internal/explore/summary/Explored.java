package io.embeddedcluster.internal.explore.summary;

import io.embeddedcluster.internal.explore.judge.Unjudged;
import io.embeddedcluster.internal.explore.plan.Shard;
import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import io.embeddedcluster.internal.report.Picture;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The result of an exploration, with the pictures of its runs. */
public final class Explored {

    private final Summary summary;
    private final Album album;
    private final Map<String, AssertionError> failuresOfWorkers;
    private final Optional<Duration> timeInWorker;

    /** Takes the parts, which the getters explain. */
    public Explored(
            Summary summary,
            Album album,
            Map<String, AssertionError> failuresOfWorkers,
            Optional<Duration> timeInWorker) {
        this.summary = summary;
        this.album = album;
        this.failuresOfWorkers = failuresOfWorkers;
        this.timeInWorker = timeInWorker;
    }

    /** {@return the result for a test that could not be explored} */
    public static Explored notAtAll(ExplorationSpec spec, String obstacle) {
        return notAtAll(spec, obstacle, List.of());
    }

    private static Explored notAtAll(ExplorationSpec spec, String obstacle, List<Summary.Row> rows) {
        return new Explored(
                new Summary(spec.test(), spec.shard(), 0, Duration.ZERO, rows, obstacle, List.of(), List.of(), false),
                new Album(Picture.NONE),
                Map.of(),
                Optional.empty());
    }

    /** {@return the result for a test that must wait for the next build} */
    public static Explored postponed(ExplorationSpec spec, List<Summary.Row> untried) {
        return notAtAll(spec, Summary.NO_TIME, untried);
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
                album,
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
     * @param whenWritten gets the file for tools
     * @return the summary with the paths of the files, or with the reason why they could not be written
     */
    public String write(ResultFiles files, Consumer<Path> whenWritten) {
        try {
            Path json = Files.writeString(files.summary(summary.shard()), SummaryFile.json(summary));
            whenWritten.accept(json);
            return summary.text()
                    + (!summary.obstacle().isEmpty() ? "" : "Page: " + writePage(files.page(summary.shard())) + "\n")
                    + "File for tools: " + json;
        } catch (IOException e) {
            return summary.text() + "The files could not be written: " + e;
        }
    }

    private URI writePage(Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            grid().write(album, out);
        }
        return file.toUri();
    }

    private Grid grid() {
        return new Grid(
                summary.test(),
                (summary.shard().equals(Shard.WHOLE) ? "" : "shard " + summary.shard() + " · ") + summary.runCount()
                        + " runs in " + summary.time().toSeconds() + " s",
                summary.headline(),
                summary.gaps(),
                summary.rows().stream().map(Explored::inGrid).toList());
    }

    private static Grid.Case inGrid(Summary.Row row) {
        return new Grid.Case(
                row.name(),
                row.aims().stream()
                        .map(aim -> new Grid.Fault(aim.moment(), aim.call(), aim.fault()))
                        .toList(),
                row.result() == Unjudged.SPARED
                        ? row.result().name()
                        : row.result().category().name(),
                row.result().words(),
                row.result().isFind(),
                row.failure(),
                row.notes());
    }
}
