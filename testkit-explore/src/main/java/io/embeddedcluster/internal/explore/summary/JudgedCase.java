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
 * @param picture of the run that has this result
 */
public record JudgedCase(Result result, String failure, List<String> notes, String signature, Picture picture) {

    /** {@return the same end with another picture} */
    public JudgedCase with(Picture other) {
        return new JudgedCase(result, failure, notes, signature, other);
    }

    /** {@return an end without notes and without a picture} */
    public static JudgedCase of(Result result, String failure) {
        return new JudgedCase(result, failure, List.of(), "", Picture.NONE);
    }
}
