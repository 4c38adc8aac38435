package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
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
    private static final String NO_STEP = "the application made no progress after the fault";

    /** A write that came this often in vain shows a loop. */
    private static final int LEAST_REPEATS = 10;

    /** Only a find needs the texts of a step, so they are made late. */
    private record Step(Occurrence occurrence) {

        String actor() {
            return occurrence.who().orElse("a client");
        }

        boolean isOfInstance() {
            return occurrence.instance().isPresent();
        }

        boolean isEffect() {
            return occurrence.isEffect();
        }

        boolean is(RequestRole role) {
            return occurrence.role() == role;
        }

        boolean isRead() {
            return is(RequestRole.READS);
        }

        String text() {
            return occurrence.describeWithoutActor();
        }

        /** {@return the same text for steps that differ only in numbers} */
        String kind() {
            String api = occurrence.request().api();
            return api + Occurrence.general(text().substring(api.length()));
        }

        Key key() {
            return new Key(
                    actor(), occurrence.request().api(), occurrence.request().subjects());
        }
    }

    /** What a step has in common with its repetitions. */
    private record Key(String actor, String api, Set<RequestSubject> subjects) {}

    private record Input(RequestSubject source, boolean isOfInstance) {}

    private final ArmedFault fault;
    private final Deque<Step> before = new ArrayDeque<>();

    /** The first step with each key after the fault. */
    private final List<Step> after = new ArrayList<>();

    private final Set<Key> keysAfter = new HashSet<>();

    /** How often each write after the fault has got an empty answer. */
    private final Map<Key, Integer> inVainCounts = new HashMap<>();

    /** The topics, queues and channels from which the application has got messages before the fault, and no message since. */
    private final Set<Input> driedUp = new LinkedHashSet<>();

    private final Senders senders;
    private long momentCount;
    private boolean isCut;
    private Runnable removal = () -> {};

    private Trail(ArmedFault fault, Moments moments) {
        this.fault = fault;
        this.senders = new Senders(moments);
    }

    /** Begins to listen. Arm the fault afterwards, so that the trail sees each step first. */
    public static Trail around(ArmedFault fault, Moments moments) {
        Trail trail = new Trail(fault, moments);
        trail.removal = moments.listen(trail);
        return trail;
    }

    @Override
    public synchronized Optional<Verdict> at(Occurrence occurrence) {
        senders.note(occurrence);
        noteInput(occurrence);
        if (occurrence.side() != FaultType.Side.AFTER && occurrence.role() != RequestRole.DELIVERS) {
            return Optional.empty();
        }
        momentCount += occurrence.isOf(fault.aim().moment()) ? 1 : 0;
        Step step = new Step(occurrence);
        if (fault.hit().isEmpty()) {
            before.addFirst(step);
            if (before.size() > MOST_KEPT) {
                before.removeLast();
            }
        } else if (after.size() == MOST_KEPT && !keysAfter.contains(step.key())) {
            isCut = true;
        } else if (keysAfter.add(step.key())) {
            after.add(step);
        }
        return Optional.empty();
    }

    private void noteInput(Occurrence occurrence) {
        if (occurrence.isReceipt() || occurrence.request().api().equals(EdgeRequest.MESSAGE)) {
            for (RequestSubject source : occurrence.subjects()) {
                Input input = new Input(source, occurrence.instance().isPresent());
                if (fault.hit().isPresent()) {
                    driedUp.remove(input);
                } else if (driedUp.size() < MOST_KEPT) {
                    driedUp.add(input);
                }
            }
        }
    }

    @Override
    public synchronized void inVain(Occurrence write) {
        Key key = new Step(write).key();
        if (fault.hit().isPresent() && (inVainCounts.size() < MOST_KEPT || inVainCounts.containsKey(key))) {
            inVainCounts.merge(key, 1, Integer::sum);
        }
    }

    /** {@return whether the servers have lost a message of the test itself, which the test had not asked them to keep} */
    public boolean hasLostInput() {
        return senders.hasTestLostMessage();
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
        List<String> facts = new ArrayList<>();
        withheldAnswer()
                .or(() -> hasStalled ? writesWithoutEffect() : Optional.empty())
                .or(this::lastSteps)
                .ifPresent(facts::add);
        Optional<String> missedInput = hasStalled ? missedInput() : Optional.empty();
        missedInput.ifPresent(facts::add);
        facts.addAll(nextSteps(hit().actor(), later()));
        (hasStalled
                        ? loop().or(() -> missedInput.isPresent() ? Optional.empty() : droppedSteps())
                        : surplus(usualCount))
                .ifPresent(facts::add);
        return facts;
    }

    /** {@return facts that complete the history's account of work that the application has left undone} */
    public synchronized List<String> factsOfUndoneWork() {
        if (fault.hit().isEmpty()) {
            return List.of();
        }
        return Stream.of(writesWithoutEffect(), loop(), afterSend())
                .flatMap(Optional::stream)
                .toList();
    }

    private Step hit() {
        return new Step(fault.hit().orElseThrow().occurrence());
    }

    /** {@return the steps before the fault, newest first} Without instances, the testkit does not know which clients belong together. */
    private List<Step> earlier() {
        Step hit = hit();
        return before.stream()
                // The trail has seen a delivery before the fault has hit it.
                .skip(hit.is(RequestRole.DELIVERS) && hit.equals(before.peekFirst()) ? 1 : 0)
                .filter(step -> step.isOfInstance() == hit.isOfInstance()
                        && (!hit.isOfInstance() || step.actor().equals(hit.actor())))
                .toList();
    }

    private List<Step> later() {
        return after.stream()
                .filter(step -> step.isOfInstance() == hit().isOfInstance())
                .toList();
    }

    private String subject() {
        return hit().isOfInstance() ? hit().actor() : "the application";
    }

    private Optional<String> withheldAnswer() {
        return fault.hit()
                .filter(Hit::isAnswerWithheld)
                .map(known -> "the server had served " + hit().text() + ", but " + hit().actor()
                        + " did not get the answer in time");
    }

    private Optional<String> lastSteps() {
        return inOrder(weighty(earlier())).map(steps -> "before the fault, " + subject() + " had last done " + steps);
    }

    /** If an instance dies between a write and its effect, the write can mark work as done. A write before the last message belongs to older work. */
    private Optional<String> writesWithoutEffect() {
        if (!hit().isEffect() || !hit().isOfInstance() || hit().occurrence().side() != FaultType.Side.BEFORE) {
            return Optional.empty();
        }
        return inOrder(earlier().stream()
                        .takeWhile(
                                step -> !step.isEffect() && !step.occurrence().isReceipt())
                        .filter(step -> step.is(RequestRole.WRITES)))
                .map(steps -> "when the fault came, " + subject() + " had already done " + steps
                        + ", but not yet its next effect");
    }

    /** {@return the last steps of different kinds, oldest first} */
    private static Optional<String> inOrder(Stream<Step> newestFirst) {
        List<String> last = new ArrayList<>(named(newestFirst, Step::text));
        Collections.reverse(last);
        return last.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", last));
    }

    /** A write that has succeeded before the fault, and only fails afterwards, can be a lock that stays. */
    private Optional<String> loop() {
        return earlier().stream()
                .filter(step -> !isCut && !keysAfter.contains(step.key()) && inVainCount(step) >= LEAST_REPEATS)
                .findFirst()
                .map(step ->
                        step.actor() + " had done " + step.text() + " before the fault, and afterwards repeated it "
                                + inVainCount(step) + " times, always with an empty answer");
    }

    private int inVainCount(Step step) {
        return inVainCounts.getOrDefault(step.key(), 0);
    }

    /** After a failed send, an application can stop. It can also confirm its input, and then never gets this input again. */
    private Optional<String> afterSend() {
        if (!hit().is(RequestRole.SENDS) || isCut) {
            return Optional.empty();
        }
        return later().isEmpty()
                ? Optional.of(NO_STEP)
                : later().stream()
                        .filter(step -> step.is(RequestRole.CONFIRMS)
                                && (!step.isOfInstance() || step.actor().equals(hit().actor())))
                        .findFirst()
                        .map(step -> "after the fault came " + step.text() + " by " + step.actor());
    }

    /** An application can repeat the work that a fault has undone only if it gets its input again. */
    private Optional<String> missedInput() {
        String confirmation = later().stream()
                .filter(step -> step.is(RequestRole.CONFIRMS)
                        && !step.kind().equals(hit().kind())
                        && !hit().is(RequestRole.CONFIRMS))
                .findFirst()
                .map(step -> "sent " + step.text() + " to settle its input, and ")
                .orElse("");
        return driedUp.stream()
                .filter(input -> input.isOfInstance() == hit().isOfInstance())
                .findFirst()
                .map(input ->
                        "after the fault, " + subject() + " " + confirmation + "never got the earlier messages of "
                                + input.source().kind() + " " + input.source().name() + " again, nor any new message");
    }

    /** {@return a fact that completes the history's account of a doubled effect} */
    public synchronized Optional<String> factOfDoubledWork() {
        return fault.hit()
                .filter(known ->
                        hit().is(RequestRole.CONFIRMS) && earlier().stream().anyMatch(Step::isEffect))
                .map(known -> "the effects before " + hit().text()
                        + " stay, even if this request fails or its transaction is aborted");
    }

    private Optional<String> surplus(OptionalInt usualCount) {
        return !hit().isEffect() && usualCount.isPresent() && momentCount > usualCount.getAsInt()
                ? Optional.of(
                        "the servers have served " + momentCount + " such requests, but only " + usualCount.getAsInt()
                                + " without faults, as if a retry had repeated a request that took effect all the same")
                : Optional.empty();
    }

    private Optional<String> droppedSteps() {
        Set<String> laterKinds = later().stream().map(Step::kind).collect(Collectors.toSet());
        List<String> dropped = named(
                earlier().stream()
                        .filter(step -> !step.isEffect()
                                && (step.actor().equals(hit().actor()) || !step.is(RequestRole.SENDS))
                                && !laterKinds.contains(step.kind())),
                Step::kind);
        return isCut || laterKinds.isEmpty() || dropped.isEmpty()
                ? Optional.empty()
                : Optional.of("these steps never came again: " + String.join(", ", dropped));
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
        return facts.isEmpty() ? List.of(NO_STEP) : facts;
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
