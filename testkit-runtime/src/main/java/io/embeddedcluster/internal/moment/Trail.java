package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.hazard.Hazard;
import io.embeddedcluster.internal.hazard.RequestRole;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Remembers the steps of an application before and after a fault. A step is a request that a server has served, a message, or an effect. If the
 * history has no finding, these steps are the best hint at the cause of a failure.
 *
 * <p>Threading: any thread.
 */
public final class Trail implements Moments.Listener, AutoCloseable {

    private static final int MOST_KEPT = 500;
    private static final int MOST_NAMED = 3;

    /** @param kind the same for steps that differ only in numbers */
    private record Step(
            String actor, boolean isOfInstance, String text, String kind, boolean isEffect, RequestRole role) {

        boolean isRead() {
            return role == RequestRole.READS;
        }

        static Step of(Occurrence occurrence) {
            String text = occurrence.describeWithoutActor();
            return new Step(
                    occurrence.who().orElse("a client"),
                    occurrence.instance().isPresent(),
                    text,
                    occurrence.request().api()
                            + Occurrence.general(
                                    text.substring(occurrence.request().api().length())),
                    occurrence.isEffect(),
                    occurrence.role());
        }
    }

    private final Ambush fault;
    private final Deque<Step> before = new ArrayDeque<>();
    private final List<Step> after = new ArrayList<>();
    private long momentCount;
    private boolean isCut;
    private Runnable removal = () -> {};

    private Trail(Ambush fault) {
        this.fault = fault;
    }

    /** Begins to listen. Arm the fault afterwards, so that the trail sees each step first. */
    public static Trail around(Ambush fault, Moments moments) {
        Trail trail = new Trail(fault);
        trail.removal = moments.listen(trail);
        return trail;
    }

    @Override
    public synchronized Optional<Verdict> at(Occurrence occurrence) {
        if (occurrence.side() != Hazard.Side.AFTER) {
            return Optional.empty();
        }
        momentCount += occurrence.isOf(fault.aim().moment()) ? 1 : 0;
        if (fault.hit().isEmpty()) {
            before.addFirst(Step.of(occurrence));
            if (before.size() > MOST_KEPT) {
                before.removeLast();
            }
        } else if (after.size() < MOST_KEPT) {
            after.add(Step.of(occurrence));
        } else {
            isCut = true;
        }
        return Optional.empty();
    }

    /** {@return whether a step has come after the fault} */
    public synchronized boolean goesOn() {
        return !after.isEmpty();
    }

    /**
     * Returns facts about the steps around the fault.
     *
     * @param usualCount how often the moment of the fault has come in each run without faults; empty if these runs differ
     * @param hasStalled whether the application has left work undone
     */
    public synchronized List<String> facts(OptionalInt usualCount, boolean hasStalled) {
        if (fault.hit().isEmpty()) {
            return List.of("unknown, because the first fault has not come");
        }
        Step hit = Step.of(fault.hit().orElseThrow().occurrence());
        // Without instances, the testkit does not know which clients belong together.
        List<Step> earlier = before.stream()
                .filter(step -> step.isOfInstance() == hit.isOfInstance()
                        && (!hit.isOfInstance() || step.actor().equals(hit.actor())))
                .toList();
        List<Step> later = after.stream()
                .filter(step -> step.isOfInstance() == hit.isOfInstance())
                .toList();
        List<String> facts = new ArrayList<>();
        if (fault.hit().orElseThrow().isAnswerWithheld()) {
            facts.add(
                    "the server had served " + hit.text() + ", but " + hit.actor() + " did not get the answer in time");
        } else if (!earlier.isEmpty()) {
            List<String> last = new ArrayList<>(named(weighty(earlier), Step::text));
            Collections.reverse(last);
            facts.add("before the fault, " + (hit.isOfInstance() ? hit.actor() : "the application") + " had last done "
                    + String.join(", ", last));
        }
        facts.addAll(nextSteps(hit.actor(), later));
        if (!hit.isEffect() && !hasStalled && usualCount.isPresent() && momentCount > usualCount.getAsInt()) {
            facts.add("the servers have served " + momentCount + " such requests, but only " + usualCount.getAsInt()
                    + " without faults");
        }
        Set<String> laterKinds = later.stream().map(Step::kind).collect(Collectors.toSet());
        List<String> dropped = named(
                earlier.stream()
                        .filter(step -> !step.isEffect()
                                && (step.actor().equals(hit.actor()) || step.role() != RequestRole.SENDS)
                                && !laterKinds.contains(step.kind())),
                Step::kind);
        if (hasStalled && !isCut && !later.isEmpty() && !dropped.isEmpty()) {
            facts.add("these steps never came again: " + String.join(", ", dropped));
        }
        return facts;
    }

    private static List<String> nextSteps(String actor, List<Step> later) {
        List<Step> ofOthers =
                later.stream().takeWhile(step -> !step.actor().equals(actor)).toList();
        List<String> own = named(
                weighty(later.stream()
                        .filter(step -> step.actor().equals(actor))
                        .toList()),
                Step::text);
        List<String> facts = new ArrayList<>();
        if (!ofOthers.isEmpty()) {
            facts.add("then came "
                    + String.join(", ", named(weighty(ofOthers), step -> step.text() + " by " + step.actor())));
        }
        if (!own.isEmpty()) {
            facts.add(
                    (ofOthers.isEmpty() ? "then " : "only then ") + actor + " went on with " + String.join(", ", own));
        }
        return facts.isEmpty() ? List.of("no step of the application came after the fault") : facts;
    }

    /** Clients read much that has no bearing on a failure, such as the config of an ensemble. */
    private static Stream<Step> weighty(List<Step> steps) {
        return steps.stream().allMatch(Step::isRead)
                ? steps.stream()
                : steps.stream().filter(step -> !step.isRead());
    }

    /** {@return the first steps of different kinds} */
    private static List<String> named(Stream<Step> steps, Function<Step, String> name) {
        return steps
                .collect(Collectors.toMap(Step::kind, name, (first, next) -> first, LinkedHashMap::new))
                .values()
                .stream()
                .limit(MOST_NAMED)
                .toList();
    }

    @Override
    public void close() {
        removal.run();
    }
}
