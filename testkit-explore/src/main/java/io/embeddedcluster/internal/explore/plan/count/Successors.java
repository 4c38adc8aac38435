package io.embeddedcluster.internal.explore.plan.count;

import io.embeddedcluster.internal.catalog.StepName;
import io.embeddedcluster.internal.moment.Occurrence;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Knows what a client has done next after each call. If it has done something rare, the call has probably had a rare answer. Threading: one thread at a time. */
final class Successors {

    private static final int MOST_CALLS = 500;

    private final List<Occurrence> calls = new ArrayList<>();
    private final Map<String, Integer> lastCallOfClient = new HashMap<>();
    private final Map<Integer, List<StepName>> nextSteps = new HashMap<>();

    void add(Occurrence occurrence) {
        if (occurrence.isStep(occurrence.role()) && calls.size() < MOST_CALLS) {
            Optional.ofNullable(lastCallOfClient.put(occurrence.who().orElse(""), calls.size()))
                    .ifPresent(last -> nextSteps.put(last, occurrence.stepNames()));
            calls.add(occurrence);
        }
    }

    /** {@return the numbers of the calls of a moment whose next step is not the next step of most calls} */
    Set<Integer> unusualCalls(String moment) {
        List<List<StepName>> next = IntStream.range(0, calls.size())
                .filter(index -> calls.get(index).isOf(moment))
                .mapToObj(index -> nextSteps.getOrDefault(index, List.of()))
                .toList();
        return IntStream.rangeClosed(1, next.size())
                .filter(call -> 2 * Collections.frequency(next, next.get(call - 1)) < next.size())
                .boxed()
                .collect(Collectors.toSet());
    }
}
