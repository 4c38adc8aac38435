package io.embeddedcluster.internal.explore.explain;

import io.embeddedcluster.internal.catalog.StepName;
import io.embeddedcluster.internal.explore.record.Step;
import java.util.List;
import java.util.Optional;

/** Names the writes that have overtaken a late request, a late commit, or the effect of an instance that stood still. */
final class Overtaking {

    private static final int MOST_WRITES = 4;

    private Overtaking() {}

    /**
     * Returns a sentence without its full stop; empty if no lasting write has come first, or if no server has handled the request.
     *
     * @param after the steps of all clients since the fault, oldest first
     * @param kind of the request, commit or effect
     * @param instance that has sent it; empty if its client belongs to no instance
     */
    static Optional<String> story(List<Step> after, StepName kind, String instance) {
        List<Step> earlier = after.stream()
                .takeWhile(step -> !step.kind().equals(kind) || !step.instance().equals(instance))
                .toList();
        List<String> writes = earlier.stream()
                .filter(step -> step.isWrite() && !step.awaitsCommit())
                .map(Step::wordsWithInstance)
                .distinct()
                .limit(MOST_WRITES)
                .toList();
        return writes.isEmpty() || earlier.size() == after.size()
                ? Optional.empty()
                : Optional.of("These writes came between the fault and the next " + kind
                        + (instance.isEmpty() ? "" : " by " + instance) + ": " + String.join(", then ", writes));
    }
}
