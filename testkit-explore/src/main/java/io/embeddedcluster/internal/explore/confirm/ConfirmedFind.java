package io.embeddedcluster.internal.explore.confirm;

import io.embeddedcluster.internal.engine.Note;
import io.embeddedcluster.internal.explore.explain.Find;
import io.embeddedcluster.internal.explore.run.FindToReport;
import io.embeddedcluster.internal.explore.run.LiveFailure;
import io.embeddedcluster.internal.explore.run.RunReport;
import io.embeddedcluster.internal.report.Picture;
import io.embeddedcluster.internal.source.CallLine;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A find that its last run is to report.
 *
 * @param when the run that has raised the suspicion, and the real time until the confirmation
 * @param line as in {@link RunReport}, like the warning
 * @param hint how the user accepts the find
 * @param isTooLong whether a worker reports the find, because its run needs too much real time
 */
record ConfirmedFind(
        Confirmation confirmation,
        String when,
        @Nullable CallLine line,
        @Nullable String warning,
        String hint,
        boolean failsTest,
        boolean isInSetUp,
        boolean isTooLong,
        Picture withoutFaults)
        implements FindToReport {

    @Override
    public Optional<AssertionError> report(LiveFailure run) {
        if (!confirmation.failsAlike(run.report().evidence())) {
            return Optional.empty();
        }
        AssertionError report = new Find(
                        run,
                        Optional.ofNullable(run.report().line()).or(() -> Optional.ofNullable(line)),
                        Optional.ofNullable(run.report().warning()).or(() -> Optional.ofNullable(warning)))
                .report(confirmation.suspicion(), when);
        int failureCount = confirmation.failureCount();
        if (failureCount < confirmation.repeats().size()) {
            report.addSuppressed(new Note("The failure depends on a race: it came in " + failureCount + " of "
                    + confirmation.repeats().size() + " further runs with this fault."));
        }
        if (isInSetUp) {
            report.addSuppressed(
                    new Note("The fault comes before the test method. So the testkit reports this run from a worker."));
        } else if (isTooLong) {
            report.addSuppressed(
                    new Note(
                            "This run needs " + run.report().time().toSeconds()
                                    + " s in real time. So the testkit reports it from a worker, which has skipped the idle time."));
        }
        report.addSuppressed(new Note(hint));
        return Optional.of(report);
    }
}
