package io.embeddedcluster.internal.explore.explain;

import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.StepName;
import io.embeddedcluster.internal.explore.record.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The steps of an application or an instance around a fault. The step that loses work can be the same as in a run without faults, such as a commit that
 * comes too early. So no difference shows it. Each text is a sentence, or a part of a sentence, without a full stop.
 *
 * @param actor the name of the application or the instance
 * @param before oldest first, like the steps after the fault
 */
record StepsAroundFault(String actor, List<Step> before, List<Step> after) {

    private static final int MOST_KINDS = 3;

    /** Cuts the steps of the actor until the failure in two. The oldest step comes first. */
    static StepsAroundFault of(String actor, List<Step> steps, long faultNanos) {
        List<Step> before =
                steps.stream().filter(step -> step.nanos() - faultNanos <= 0).toList();
        return new StepsAroundFault(actor, before, steps.subList(before.size(), steps.size()));
    }

    /** {@return the nearest steps on both sides, in two sentences; empty without steps} */
    Optional<String> story() {
        if (before.isEmpty() && after.isEmpty()) {
            return Optional.empty();
        }
        boolean hasStoppedToReceive = receiptCount(before) > 0 && !after.isEmpty() && receiptCount(after) == 0;
        return Optional.of("Steps of " + actor + " before the fault: " + words(reversed(nearest(reversed(before))))
                + ". After it: " + words(nearest(after))
                + (hasStoppedToReceive ? "; no further message went to " + actor : ""));
    }

    /** {@return the steps before the fault from the first write on that waits for its commit; empty without such a write} */
    private List<Step> sinceOpenWrite() {
        int first = before.size();
        for (int index = 0; index < before.size(); index++) {
            Step step = before.get(index);
            if (first == before.size()) {
                first = step.awaitsCommit() ? index : first;
            } else if (step.system().equals(before.get(first).system()) && !step.awaitsCommit()) {
                first = before.size();
            }
        }
        return before.subList(first, before.size());
    }

    /** {@return a step in another system that came between a write and its commit, if the fault has come before the commit} */
    Optional<String> stepInOpenTransaction() {
        return inOpenTransaction(step -> !step.isReceipt());
    }

    /** {@return the same for a send, if the transaction belongs to this system} */
    Optional<String> sendInOpenTransaction(String system) {
        return inOpenTransaction(step -> step.role() == RequestRole.SENDS)
                .filter(any -> sinceOpenWrite().get(0).system().equals(system));
    }

    private Optional<String> inOpenTransaction(Predicate<Step> isWanted) {
        List<Step> open = sinceOpenWrite();
        return open.stream()
                .filter(step -> !step.system().equals(open.get(0).system()) && isWanted.test(step))
                .findFirst()
                .map(step -> "Before the fault, " + step.words() + " came while " + actor + " had not committed "
                        + open.get(0).words());
    }

    /**
     * Returns the last write before the fault that can stand in the way of its own repetition, as a mark or a lock does.
     *
     * @param isRefused tests whether a kind of write has had an empty answer or an error after the fault, and never without faults
     */
    Optional<String> markBeforeWork(Predicate<StepName> isRefused) {
        return reversed(before).stream()
                .filter(step -> step.isWrite() && isRefused.test(step.kind()))
                .findFirst()
                .map(step -> "Before the fault, " + actor + " had already made " + step.words()
                        + "; after it, a write of this kind changed nothing");
    }

    /** {@return the first step of each of the first kinds, and the first confirmation in any case} */
    private static List<Step> nearest(List<Step> steps) {
        Map<StepName, Step> byKind = new LinkedHashMap<>();
        for (Step step : steps) {
            if (byKind.size() < MOST_KINDS) {
                byKind.putIfAbsent(step.kind(), step);
            }
        }
        steps.stream()
                .filter(step -> step.role() == RequestRole.CONFIRMS)
                .findFirst()
                .ifPresent(step -> byKind.putIfAbsent(step.kind(), step));
        return List.copyOf(byKind.values());
    }

    private static long receiptCount(List<Step> steps) {
        return steps.stream().filter(Step::isReceipt).count();
    }

    private static List<Step> reversed(List<Step> steps) {
        List<Step> copy = new ArrayList<>(steps);
        Collections.reverse(copy);
        return copy;
    }

    private String words(List<Step> steps) {
        boolean hasSeveralInstances = Stream.concat(before.stream(), after.stream())
                        .map(Step::instance)
                        .distinct()
                        .count()
                > 1;
        return steps.isEmpty()
                ? "no write, delivery or effect was seen"
                : steps.stream()
                        .map(hasSeveralInstances ? Step::wordsWithInstance : Step::words)
                        .collect(Collectors.joining(", then "));
    }
}
