package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.internal.judge.operation.Committed;
import io.embeddedcluster.internal.judge.operation.Fetched;
import io.embeddedcluster.internal.judge.operation.OffsetRead;
import java.util.Optional;

/** Two members of a group have fetched the same record, one after the other. */
record Handover(Tenure before, Fetched first, Tenure after, Fetched again) {

    /** {@return why the second member has fetched the record at this offset again} */
    String explain(long offset, Commits commits) {
        String fetched = "consumer " + before.client() + " fetched " + Story.at(first.call());
        String refetched = "consumer " + after.client() + ", which got the partition "
                + Story.at(after.assignment.call()) + ", fetched again " + Story.at(again.call());
        OffsetRead start = after.start;
        if (start == null) {
            return fetched + ", and " + refetched + "; the history does not show how it chose this offset";
        }
        if (start.offset() > offset) {
            return fetched + ", and " + refetched + ", although the committed offset was " + start.offset();
        }
        Optional<Committed> attempt =
                commits.lastAttempt(after.key(), offset, first, start.call().beginMicros());
        if (attempt.filter(commit -> !commits.hasFailed(commit)).isPresent()) {
            String told = start.offset() == OffsetRead.NONE ? "no offset" : "offset " + start.offset();
            return fetched + ", and " + commits.describe(attempt.get()) + "; but the group had " + told + " "
                    + Story.at(start.call()) + ", so " + refetched;
        }
        return fetched + ", but " + before.ending() + " before it had committed"
                + attempt.map(commit -> " (" + commits.describe(commit) + ")").orElse("") + "; so " + refetched;
    }
}
