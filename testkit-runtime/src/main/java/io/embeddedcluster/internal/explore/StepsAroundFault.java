package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.moment.StepLog.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Lists the steps of the application around a fault. The step that loses work can be the same as in a run without faults, such as a commit that
 * comes too early. So no difference shows it.
 */
final class StepsAroundFault {

    private static final int MOST_KINDS = 3;

    private StepsAroundFault() {}

    /**
     * Returns two sentences without the last full stop; empty without steps.
     *
     * @param steps of the actor until the failure, oldest first
     */
    static Optional<String> story(String actor, List<Step> steps, long faultNanos) {
        if (steps.isEmpty()) {
            return Optional.empty();
        }
        List<Step> before =
                steps.stream().filter(step -> step.nanos() - faultNanos <= 0).toList();
        List<Step> after = steps.subList(before.size(), steps.size());
        boolean hasStoppedToReceive = hasReceipt(before) && !after.isEmpty() && !hasReceipt(after);
        return Optional.of("Steps of " + actor + " before the fault: " + words(reversed(nearest(reversed(before))))
                + ". After it: " + words(nearest(after))
                + (hasStoppedToReceive ? "; no further message went to " + actor : ""));
    }

    /** {@return the first step of each of the first kinds, and the first confirmation in any case} */
    private static List<Step> nearest(List<Step> steps) {
        Map<String, Step> byKind = new LinkedHashMap<>();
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

    private static boolean hasReceipt(List<Step> steps) {
        return steps.stream()
                .anyMatch(step -> step.role() == RequestRole.RECEIVES || step.role() == RequestRole.DELIVERS);
    }

    private static List<Step> reversed(List<Step> steps) {
        List<Step> copy = new ArrayList<>(steps);
        Collections.reverse(copy);
        return copy;
    }

    private static String words(List<Step> steps) {
        return steps.isEmpty()
                ? "no write, delivery or effect was seen"
                : steps.stream().map(Step::words).collect(Collectors.joining(", then "));
    }
}
