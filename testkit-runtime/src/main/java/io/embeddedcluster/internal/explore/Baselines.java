package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.moment.MomentCounts;
import java.io.Serializable;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;

/** The two runs without faults from which an exploration plans. */
record Baselines(Baseline first, Baseline second) implements Serializable {

    List<MomentCounts.Moment> moments() {
        return first.counts().sharedWith(second.counts());
    }

    /** {@return how often the servers have answered at a moment, if both runs have the same number} */
    OptionalInt answerCount(String moment) {
        int count = first.counts().answerCount(moment);
        return count > 0 && count == second.counts().answerCount(moment) ? OptionalInt.of(count) : OptionalInt.empty();
    }

    Duration longestGap() {
        return Collections.max(List.of(first.longestGap(), second.longestGap()));
    }

    Duration longestTime() {
        return Collections.max(List.of(first.time(), second.time()));
    }

    boolean hasConsumers() {
        return !first.counts().sources().isEmpty() || !second.counts().sources().isEmpty();
    }
}
