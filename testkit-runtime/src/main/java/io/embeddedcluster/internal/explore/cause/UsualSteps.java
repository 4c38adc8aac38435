package io.embeddedcluster.internal.explore.cause;

import io.embeddedcluster.internal.moment.Step;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The order of the steps of the instances in the runs without faults. Each difference is a part of a sentence.
 *
 * @param successors for each kind of step, the kinds with which its instance has gone on
 * @param mostWriters for each kind of write, how many instances have made it in one run
 */
public record UsualSteps(Map<String, Set<String>> successors, Map<String, Integer> mostWriters)
        implements Serializable {

    /** {@return what is usual in one run} The oldest step comes first. */
    public static UsualSteps of(List<Step> steps) {
        Map<String, Set<String>> successors = new HashMap<>();
        Map<String, String> lastKinds = new HashMap<>();
        for (Step step : steps) {
            String last = lastKinds.put(step.instance(), step.kind());
            if (last != null && !step.instance().isEmpty()) {
                successors.computeIfAbsent(last, first -> new HashSet<>()).add(step.kind());
            }
        }
        Map<String, Integer> writers = new HashMap<>();
        turns(steps)
                .forEach((kind, turns) -> writers.put(kind, Set.copyOf(turns).size()));
        return new UsualSteps(successors, writers);
    }

    /** {@return for each kind of write, the instances in the order of their turns} */
    private static Map<String, List<String>> turns(List<Step> steps) {
        Map<String, List<String>> all = new LinkedHashMap<>();
        for (Step step : steps) {
            if (step.isWrite() && !step.instance().isEmpty()) {
                List<String> turns = all.computeIfAbsent(step.kind(), first -> new ArrayList<>());
                if (turns.isEmpty() || !turns.get(turns.size() - 1).equals(step.instance())) {
                    turns.add(step.instance());
                }
            }
        }
        return all;
    }

    /** {@return what is usual in one of two runs} */
    public UsualSteps and(UsualSteps other) {
        Map<String, Set<String>> allSuccessors = new HashMap<>();
        Map<String, Integer> writers = new HashMap<>();
        for (UsualSteps run : List.of(this, other)) {
            run.successors.forEach((kind, next) -> allSuccessors
                    .computeIfAbsent(kind, first -> new HashSet<>())
                    .addAll(next));
            run.mostWriters.forEach((kind, count) -> writers.merge(kind, count, Math::max));
        }
        return new UsualSteps(allSuccessors, writers);
    }

    /** {@return a write that only one instance makes without faults, and that has gone to another instance and back} A mere takeover has no way back. */
    public Optional<String> secondWriter(List<Step> steps) {
        return turns(steps).entrySet().stream()
                .filter(kind -> mostWriters.getOrDefault(kind.getKey(), 0) == 1
                        && kind.getValue().size() > Set.copyOf(kind.getValue()).size())
                .findFirst()
                .map(kind -> kind.getKey() + " came from "
                        + String.join(
                                " and ", kind.getValue().stream().distinct().toList())
                        + " in turns, instead of from one instance");
    }

    /** {@return the first step of an instance after the fault, if the last step before the fault always has another successor without faults} */
    public Optional<String> otherSuccessor(StepsAroundFault ofInstance) {
        if (ofInstance.before().isEmpty() || ofInstance.after().isEmpty()) {
            return Optional.empty();
        }
        Step last = ofInstance.before().get(ofInstance.before().size() - 1);
        Step next = ofInstance.after().get(0);
        return Optional.ofNullable(successors.get(last.kind()))
                .filter(usual -> usual.size() == 1 && !usual.contains(next.kind()))
                // Another thread of the instance can get a message in between.
                .filter(usual -> ofInstance.after().stream()
                        .filter(step -> !step.isReceipt())
                        .limit(1)
                        .noneMatch(step -> usual.contains(step.kind())))
                .map(usual -> "after " + last.words() + ", the next handled step of " + ofInstance.actor() + " was "
                        + next.words() + " instead of " + usual.iterator().next());
    }
}
