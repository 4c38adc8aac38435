package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.explore.judge.Result;
import java.util.List;

/**
 * How one case has ended.
 *
 * @param failure the first line of the failure, or empty; for a find that is only a warning, its whole report
 * @param notes differences from the runs without faults that the test has not noticed
 * @param signature equal for two finds of one bug; empty for other results
 */
record CaseResult(Result result, String failure, List<String> notes, String signature) {
    static CaseResult of(Result result, String failure) {
        return new CaseResult(result, failure, List.of(), "");
    }
}
