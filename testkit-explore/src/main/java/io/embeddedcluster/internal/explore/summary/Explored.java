package io.embeddedcluster.internal.explore.summary;

import io.embeddedcluster.internal.explore.judge.Unjudged;
import io.embeddedcluster.internal.explore.plan.PlanException;
import io.embeddedcluster.internal.explore.plan.Shard;
import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import io.embeddedcluster.internal.explore.setting.Failures;
import io.embeddedcluster.internal.report.Picture;
import io.embeddedcluster.internal.text.Shown;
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
    private final CasePictures pictures;
    private final Map<String, AssertionError> failuresOfWorkers;
    private final Optional<Duration> timeInWorker;
    private final Optional<String> stop;
    private final boolean needsMending;

    /**
     * Takes the parts, which the getters explain.
     *
     * @param stop why the runs have ended early, to do no harm outside the test
     */
    public Explored(
            Summary summary,
            CasePictures pictures,
            Map<String, AssertionError> failuresOfWorkers,
            Optional<Duration> timeInWorker,
            Optional<String> stop) {
        this(summary, pictures, failuresOfWorkers, timeInWorker, stop, summary.hasMissedAllMoments());
    }

    private Explored(
            Summary summary,
            CasePictures pictures,
            Map<String, AssertionError> failuresOfWorkers,
            Optional<Duration> timeInWorker,
            Optional<String> stop,
            boolean needsMending) {
        this.stop = stop;
        this.needsMending = needsMending;
        this.summary = summary;
        this.pictures = pictures;
        this.failuresOfWorkers = failuresOfWorkers;
        this.timeInWorker = timeInWorker;
    }

    /** {@return the result for a test that could not be explored, for a reason that fails no build} */
    public static Explored notAtAll(ExplorationSpec spec, String obstacle) {
        return notAtAll(spec, obstacle, List.of(), false);
    }

    // Reference settings#tests-that-are-not-explored: The test fails if it runs alone or a second time | yes
    // Reference settings#tests-that-are-not-explored: The test does no work when it runs again, for example because the
    // data of the first run is still there | yes
    // Reference settings#tests-that-are-not-explored: The test connects to [a server that it has not
    // started](exploration.md#your-own-stores), and you have not allowed this server | yes
    // Reference settings#tests-that-are-not-explored: The test makes [too many requests](limits.md#explorations) | yes
    // Reference settings#tests-that-are-not-explored: [The testkit starts the
    // application](../faults.md#kill-your-application), but the application does not connect to [the addresses that it
    // is given](#addresses) | yes
    // Reference settings#tests-that-are-not-explored: The test runs on an external cluster whose requests the testkit
    // cannot disturb | yes
    // Reference settings#tests-that-are-not-explored: The test is a `@TestFactory` with an annotation such as
    // `@EmbeddedCluster`, or is written for JUnit 4, TestNG or Spock | yes
    /** {@return the result for a test that the user must mend, so that it can be explored} */
    public static Explored toMend(ExplorationSpec spec, String obstacle) {
        return notAtAll(spec, obstacle, List.of(), true);
    }

    // Reference settings#tests-that-are-not-explored: The test has already failed without faults | yes, because of this
    // failure
    // Reference settings#tests-that-are-not-explored: The test makes no request that a fault could hit | no
    // Reference settings#tests-that-are-not-explored: No run [proves or excludes a
    // bug](../explore-results.md#not-judged), and no other row gives the reason | no
    /** {@return the result for a test whose cases could not begin} */
    public static Explored refused(ExplorationSpec spec, PlanException refusal) {
        return notAtAll(spec, String.valueOf(refusal.getMessage()), List.of(), refusal.needsMending());
    }

    private static Explored notAtAll(
            ExplorationSpec spec, String obstacle, List<Summary.Row> rows, boolean needsMending) {
        return new Explored(
                new Summary(
                        spec.test(), spec.shard(), 0, Duration.ZERO, rows, obstacle, "", List.of(), List.of(), false),
                new CasePictures(Picture.NONE),
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                needsMending);
    }

    // Reference settings#tests-that-are-not-explored: The [time limit](#a-time-limit-for-all-tests) was over before the
    // test had its turn | no
    /** {@return the result for a test that must wait for the next build} */
    public static Explored postponed(ExplorationSpec spec, List<Summary.Row> untried) {
        return notAtAll(spec, Summary.NO_TIME, untried, false);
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
                        summary.flakiness(),
                        summary.remarks(),
                        summary.untriedKinds(),
                        true),
                pictures,
                failuresOfWorkers,
                timeInWorker,
                stop,
                needsMending);
    }

    /** {@return why the exploration fails a build, apart from its finds} */
    public Optional<String> complaint(Failures failures) {
        return stop.map(reason -> summary.title() + "stopped, because " + Shown.line(reason) + ".")
                .or(() -> needsMending && failures.hasAny() ? summary.notExplored() : summary.complaint(failures));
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
     * @return the lines that follow the summary: the paths of the files, or the reason why they could not be written
     */
    public String write(ResultFiles files, Consumer<Path> whenWritten) {
        try {
            Path json = Files.writeString(files.summary(summary.shard()), SummaryFile.json(summary));
            whenWritten.accept(json);
            return (!summary.obstacle().isEmpty() ? "" : "Page: " + writePage(files.page(summary.shard())) + "\n")
                    + "File for tools: " + json;
        } catch (IOException e) {
            return "The files could not be written: " + e;
        }
    }

    private URI writePage(Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            grid().write(pictures, out);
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
                row.words(),
                row.aims().stream()
                        .map(aim -> new Grid.Fault(aim.moment(), aim.call(), aim.fault()))
                        .toList(),
                row.line(),
                row.result() == Unjudged.SPARED
                        ? row.result().name()
                        : row.result().category().name(),
                row.result().words(),
                row.result().isFind(),
                row.failure(),
                row.notes());
    }
}
