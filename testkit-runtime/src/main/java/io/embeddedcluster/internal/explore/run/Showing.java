package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.internal.engine.Note;
import io.embeddedcluster.internal.explore.cause.Find;
import io.embeddedcluster.internal.explore.judge.Confirmation;
import io.embeddedcluster.internal.explore.judge.Result;
import io.embeddedcluster.internal.report.Picture;
import io.embeddedcluster.internal.source.CallLine;
import java.io.Serializable;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A find that the judge has confirmed, and that one more run is to report.
 *
 * @param when the run that has raised the suspicion, and the real time until the confirmation
 * @param line as in {@link RunReport}
 * @param hint how the user accepts the find
 * @param failsTest false if the settings make the find a warning
 * @param isTooLong whether a worker reports the find, because its run needs too much real time
 * @param withoutFaults for the page of the find
 */
public record Showing(
        Result result,
        Confirmation confirmation,
        String when,
        @Nullable CallLine line,
        String hint,
        boolean failsTest,
        boolean isTooLong,
        Picture withoutFaults)
        implements Serializable {

    /** @param time of the test, on the clock of its JVM */
    AssertionError report(Find find, Duration time, boolean isInSetUp) {
        AssertionError report = find.report(result, when);
        int failureCount = confirmation.failureCount();
        if (failureCount < confirmation.repeats().size()) {
            report.addSuppressed(new Note("The failure depends on a race: it came in " + failureCount + " of "
                    + confirmation.repeats().size() + " further runs with this fault."));
        }
        if (isInSetUp) {
            report.addSuppressed(
                    new Note("The fault comes before the test method. So the testkit reports this run from a worker."));
        } else if (isTooLong) {
            report.addSuppressed(new Note("This run needs " + time.toSeconds()
                    + " s in real time. So the testkit reports it from a worker, which has skipped the idle time."));
        }
        report.addSuppressed(new Note(hint));
        return report;
    }
}
