package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.explore.record.FindingName;
import java.util.Optional;
import java.util.Set;

/**
 * A harm that the data does not show, but the steps of the run. Work is not lost while the application still tries it, and a second delivery shows that
 * a result in memory is doubled.
 *
 * @param words for the first line of the find
 */
public record HarmOfSteps(FindKind kind, String words) {

    /** @param ofData the kind that the data alone shows */
    static Optional<HarmOfSteps> of(FailedTest failed, FindKind ofData) {
        if (ofData == FindKind.LOST) {
            return failed.times()
                    .endlessRetry()
                    .map(retry -> new HarmOfSteps(
                            FindKind.STUCK,
                            "the application repeats " + retry.name()
                                    + " again and again, and never finishes its work"));
        }
        Set<FindingName> findings = failed.findings().keySet();
        boolean isOnlyRedelivered = failed.askedDifferences().isEmpty()
                && !findings.isEmpty()
                && findings.stream().allMatch(FindingName::isOfSecondDelivery);
        return Optional.of(new HarmOfSteps(
                        FindKind.DOUBLED,
                        "a message has come twice, and the test sees the second delivery in its result"))
                .filter(_ -> ofData == FindKind.WRONG && isOnlyRedelivered);
    }
}
