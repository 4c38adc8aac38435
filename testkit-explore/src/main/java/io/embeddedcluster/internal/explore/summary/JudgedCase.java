package io.embeddedcluster.internal.explore.summary;

import io.embeddedcluster.internal.explore.judge.Result;
import io.embeddedcluster.internal.report.Picture;
import java.util.List;

/**
 * How one case has ended.
 *
 * @param failure the first line of the failure, or empty; for a find that is only a warning, its whole report
 * @param notes differences from the runs without faults that the test has not noticed
 * @param signature equal for two finds of one bug; empty for other results
 * @param line of the application whose call has met the last fault; empty if it is not known
 * @param picture of the run that has this result
 */
public record JudgedCase(
        Result result, String failure, List<String> notes, String signature, String line, Picture picture) {

    /** Makes an end whose line is not known yet. */
    public JudgedCase(Result result, String failure, List<String> notes, String signature, Picture picture) {
        this(result, failure, notes, signature, "", picture);
    }

    /** {@return the same end as a summary needs it: with its line, and without its picture} */
    public JudgedCase forSummary(String knownLine) {
        return new JudgedCase(result, failure, notes, signature, knownLine, Picture.NONE);
    }

    /** {@return an end without notes and without a picture} */
    public static JudgedCase of(Result result, String failure) {
        return new JudgedCase(result, failure, List.of(), "", Picture.NONE);
    }
}
