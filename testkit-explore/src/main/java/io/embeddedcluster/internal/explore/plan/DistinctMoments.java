package io.embeddedcluster.internal.explore.plan;

import io.embeddedcluster.internal.explore.plan.count.MomentCounts.Moment;
import io.embeddedcluster.internal.moment.MomentNames;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/** One request is one moment, however many subjects it has. */
final class DistinctMoments {

    private DistinctMoments() {}

    /**
     * Returns one moment of all that stand for the same occurrences. A thread can stand still only at the subject that its call shows, so the moment with
     * the most faults stays.
     *
     * @param except the parts of names that the user leaves out; such a moment stays only if the request has no other name
     */
    static List<Moment> of(List<Moment> moments, List<String> except) {
        Comparator<Moment> bestFirst = Comparator.comparing(
                        (Moment moment) -> except.stream().anyMatch(part -> MomentNames.contains(moment.name(), part)))
                .thenComparingInt(moment -> -moment.faultTypes().size());
        return List.copyOf(moments.stream()
                .collect(Collectors.toMap(
                        Moment::fingerprint, moment -> moment, BinaryOperator.minBy(bestFirst), LinkedHashMap::new))
                .values());
    }
}
