package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.moment.Occurrence;
import io.embeddedcluster.internal.moment.StepLog;
import io.embeddedcluster.internal.moment.StepLog.Form;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares one run with the runs without faults. A number counts only if both of these runs agree on it. Each difference is a part of a sentence. */
record Differences(Baselines baselines, Work work, Traces traces) {

    /** {@return the writes, effects and messages that have come more or less often, when the application has come to rest} */
    static List<String> ofWrites(Baselines baselines, Work atRest) {
        return notes(baselines, atRest, List.of());
    }

    /** As {@link #ofWrites}, but without the harmless retries of the requests that these faults have hit. */
    static List<String> notes(Baselines baselines, Work atRest, List<Hit> hits) {
        Map<String, Long> writes = atRest.writes();
        Map<String, Long> first = baselines.first().atRest().writes();
        Map<String, Long> second = baselines.second().atRest().writes();
        return Stream.concat(
                        first.keySet().stream(),
                        writes.keySet().stream().filter(any -> first.keySet().equals(second.keySet())))
                .distinct()
                .filter(name -> !baselines.isBackground(name)
                        && Objects.equals(first.get(name), second.get(name))
                        && !Objects.equals(first.get(name), writes.get(name))
                        && !isHarmlessRetry(name, writes.getOrDefault(name, 0L) - first.getOrDefault(name, 0L), hits))
                .map(name -> atRest.messages().containsKey(name)
                                || baselines.first().atRest().messages().containsKey(name)
                        ? ofMessages(name, writes.getOrDefault(name, 0L), first.getOrDefault(name, 0L))
                        : ofSteps(
                                baselines,
                                atRest,
                                (writes.containsKey(name)
                                                ? atRest
                                                : baselines.first().atRest())
                                        .stepsOf(name),
                                first.getOrDefault(name, 0L)))
                .toList();
    }

    /** A client must repeat a request that a fault has hit. If the repetition changes nothing, a note would only repeat the fault. */
    private static boolean isHarmlessRetry(String kind, long surplus, List<Hit> hits) {
        return surplus > 0
                && surplus
                        <= hits.stream()
                                .filter(hit -> hit.steps().contains(kind) && hit.isIdempotent())
                                .count();
    }

    /** A request counts if a server has handled it, whatever its answer was, and whether or not the client has got the answer. */
    private static String ofSteps(Baselines baselines, Work work, Work.Steps example, long usual) {
        String kind = example.kind();
        long count = work.count(kind);
        boolean isRequest = example.form() == Form.REQUEST;
        String others = isRequest ? exceptions(baselines, work, example) : "";
        if (count == 0) {
            return kind + (isRequest ? " was never handled" : " never came") + others;
        }

        String verb = isRequest ? " was handled " : " came ";
        return kind + verb + numbers(count, usual) + others;
    }

    /** A request with an empty answer is a kind of its own, and so is a statement that has failed. Either side of a comparison can have them. */
    private static String exceptions(Baselines baselines, Work work, Work.Steps example) {
        String others = Stream.concat(Stream.of(work), baselines.both().map(Baseline::atRest))
                .flatMap(run -> run.steps().keySet().stream())
                .distinct()
                .filter(kind -> isException(kind, example))
                .map(kind -> kind.substring(example.moment().length()))
                .collect(Collectors.joining(" or"));
        return others.isEmpty() ? "" : ", apart from requests" + others;
    }

    private static boolean isException(String kind, Work.Steps example) {
        return kind.startsWith(example.moment() + " with an ");
    }

    private static String numbers(long count, long usual) {
        return (count < usual ? "only " : "") + (count == 1 ? "once" : count + " times") + " instead of "
                + (usual == 0 ? "never" : usual == 1 ? "once" : usual);
    }

    /** The empty answers to a read are a kind of their own. */
    private String ofOwnSteps(Work.Steps example, long usual) {
        if (example.form() == Form.EMPTY_ANSWER || !example.isRead()) {
            return ofSteps(baselines, work, example, usual);
        }
        String kind = example.kind();
        return kind
                + (work.count(kind) == 0
                        ? " never got data" + unread(kind)
                        : " got data " + numbers(work.count(kind), usual));
    }

    private String unread(String kind) {
        return work.messages().entrySet().stream()
                .filter(place -> kind.endsWith(" of " + place.getKey())
                        && place.getValue().storedCount() > 0)
                .findFirst()
                .map(place -> ", so no such request has read the "
                        + messages(place.getValue().storedCount()) + " of " + place.getKey())
                .orElse("");
    }

    private static String ofMessages(String name, long count, long usual) {
        String some = count == 0 ? "no message" : (count < usual ? "only " : "") + messages(count);
        return name + " got " + some + " instead of " + (usual == 0 ? "none" : usual);
    }

    private static String messages(long count) {
        return count + (count == 1 ? " message" : " messages");
    }

    /** {@return the findings of the history that no run without faults has} */
    List<String> newFindings() {
        return traces.findings().entrySet().stream()
                .filter(finding -> isNew(finding.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    private boolean isNew(String finding) {
        return baselines.both().noneMatch(run -> run.traces().findings().containsKey(finding));
    }

    /** {@return whether only this run has a lost update} */
    boolean hasStaleWrite() {
        return traces.findings().keySet().stream()
                .anyMatch(name -> name.startsWith(StepLog.STALE_WRITE) && isNew(name));
    }

    /** {@return whether the servers have given up more messages} */
    boolean hasGivenUpMore() {
        return traces.givenUpCount() > baselines.least(run -> run.traces().givenUpCount());
    }

    /** {@return the lists with a doubled effect, or with their usual effects in another order} */
    List<String> wrongEffects() {
        List<String> wrong = new ArrayList<>();
        traces.lists().forEach((list, shape) -> {
            Traces.Shape first = baselines.first().traces().lists().get(list);
            Traces.Shape second = baselines.second().traces().lists().get(list);
            if (first == null || second == null || baselines.isBackground(FaultType.EFFECT + " " + list)) {
                return;
            }
            if (first.mostCopies() == second.mostCopies() && shape.mostCopies() > first.mostCopies()) {
                wrong.add(
                        RecordText.quoted(shape.mostFrequent()) + " was " + list + " " + shape.mostCopies() + " times");
            } else if (first.equals(second)
                    && shape.valuesHash() == first.valuesHash()
                    && shape.orderHash() != first.orderHash()) {
                wrong.add("the effects " + list + " came in another order");
            }
        });
        return wrong;
    }

    /** {@return the kinds of work of which this run has done less, in the order of a run without faults} */
    List<String> missingWork() {
        Stream<String> ofSteps = baselines.second().atEnd().steps().entrySet().stream()
                .filter(kind -> kind.getValue().isWork()
                        && isBehind(kind.getKey(), kind.getValue().isExact()))
                .map(Map.Entry::getKey);
        Stream<String> ofMessages =
                baselines.second().atEnd().messages().keySet().stream().filter(this::lacksMessages);
        return Stream.concat(ofSteps, ofMessages).toList();
    }

    private boolean lacksMessages(String name) {
        return !baselines.isBackground(name)
                && work.messagesOf(name).storedCount()
                        < baselines
                                .agreed(run -> run.atEnd().messagesOf(name).storedCount())
                                .orElse(0);
    }

    private OptionalLong usualSteps(String kind) {
        return baselines.agreed(run -> run.atEnd().count(kind));
    }

    private boolean isBehind(String kind, boolean isExact) {
        long least = Math.min(1, baselines.least(run -> run.atEnd().count(kind)));
        return !baselines.isBackground(kind)
                && work.count(kind) < (isExact ? usualSteps(kind).orElse(least) : least);
    }

    /**
     * Returns whether a write, an effect, a message or a delivery has come more often. If the heartbeats are not known, any write can be a heartbeat.
     *
     * @param withheld the kinds of the writes whose answer a fault has withheld; they count in any case
     */
    boolean hasSurplus(List<String> withheld) {
        Map<String, Long> writes = work.writesAndDeliveries();
        return writes.keySet().stream()
                .filter(name -> baselines.knowsBackground()
                        || work.has(name, Form.EFFECT)
                        || work.has(name, Form.MESSAGE)
                        || withheld.stream().anyMatch(kind -> kind.equals(name) || kind.endsWith(" of " + name)))
                .anyMatch(name -> isSurplus(name, writes.getOrDefault(name, 0L)));
    }

    private boolean isSurplus(String write, long count) {
        long usual = baselines
                .agreed(run -> run.atRest().writesAndDeliveries().getOrDefault(write, 0L))
                .orElse(0);
        return !baselines.isBackground(write) && usual > 0 && count > usual;
    }

    /** {@return the usual topics and queues in which more messages wait} */
    List<String> backlogs() {
        return work.messages().entrySet().stream()
                .filter(queue -> !baselines.isBackground(queue.getKey())
                        && baselines.least(run ->
                                        run.atRest().messagesOf(queue.getKey()).storedCount())
                                > 0
                        && queue.getValue().waitingCount() > 0
                        && baselines.most(run ->
                                        run.atRest().messagesOf(queue.getKey()).waitingCount())
                                == 0)
                .map(queue -> queue.getKey() + " still has "
                        + messages(queue.getValue().waitingCount()) + " that no consumer has confirmed")
                .toList();
    }

    /** {@return the topics and queues that get messages only in this run} If names differ between two runs anyway, a new name says nothing. */
    List<String> newDestinations() {
        return namesOfNewDestinations()
                .map(name -> work.messages().containsKey(name)
                        ? ofMessages(name, work.messagesOf(name).storedCount(), 0)
                        : ofSteps(baselines, work, work.stepsOf(name), 0))
                .toList();
    }

    /** {@return whether a client has got messages from each of the {@link #newDestinations}} */
    boolean hasReadNewDestinations() {
        return namesOfNewDestinations()
                .allMatch(name -> work.steps().values().stream()
                        .anyMatch(steps ->
                                steps.role().isReceipt() && steps.kind().endsWith(" of " + name)));
    }

    private Stream<String> namesOfNewDestinations() {
        Set<String> usual = destinations(baselines.first().atRest());
        return !usual.equals(destinations(baselines.second().atRest()))
                ? Stream.empty()
                : destinations(work).stream().filter(name -> !usual.contains(name) && !baselines.isBackground(name));
    }

    private static Set<String> destinations(Work some) {
        return some.writes().keySet().stream()
                .filter(some::takesMessages)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** {@return the kinds of steps that no run without faults has, such as a NACK or a write with an empty answer} Each idle consumer polls in vain. */
    List<String> newSteps() {
        return work.steps().keySet().stream()
                .filter(kind -> !isPollInVain(kind))
                .filter(kind -> baselines.most(run -> run.atRest().count(kind)) == 0
                        && !baselines.isBackground(kind)
                        && haveSameNames(kind))
                .map(kind -> ofOwnSteps(work.stepsOf(kind), 0) + longerName(kind))
                .toList();
    }

    /** The name of a COMMIT lists the writes of its transaction. So a transaction that lacks a write is a new kind, although its words fit the usual kind too. */
    private String longerName(String kind) {
        List<String> words = List.of(kind.split(" "));
        return baselines.second().atRest().steps().keySet().stream()
                .filter(usual -> !isException(usual, work.stepsOf(kind))
                        && List.of(usual.split(" ")).containsAll(words))
                .findFirst()
                .map(usual -> ", apart from " + usual)
                .orElse("");
    }

    private boolean isPollInVain(String kind) {
        RequestRole role = work.stepsOf(kind).role();
        return work.has(kind, Form.EMPTY_ANSWER)
                && (role == RequestRole.RECEIVES || (role == RequestRole.READS && work.count(kind) > 1));
    }

    private boolean haveSameNames(String kind) {
        String api = kind.split(" ", 2)[0];
        return baselines
                        .both()
                        .map(run -> run.atRest().steps().keySet().stream()
                                .filter(name ->
                                        name.startsWith(api) && !run.atRest().has(name, Form.EMPTY_ANSWER))
                                .collect(Collectors.toSet()))
                        .distinct()
                        .count()
                == 1;
    }

    /**
     * Returns the usual steps, topics and queues with other numbers. The counts of the topics and queues stand for the sends to them.
     * After a loss, a topic can have got more messages than it counts.
     *
     * @param first the kinds of steps that the faults have hit
     */
    List<String> otherNumbers(List<String> first) {
        Work usual = baselines.second().atRest();
        Stream<String> ofMessages = usual.messages().keySet().stream()
                .filter(name -> (lacksMessages(name) && !traces.hasLoss())
                        || isSurplus(name, work.messagesOf(name).storedCount()))
                .map(name -> ofMessages(
                        name,
                        work.messagesOf(name).storedCount(),
                        usual.messagesOf(name).storedCount()));
        Stream<String> ofSteps = usual.steps().entrySet().stream()
                .filter(kind -> kind.getValue().form() != Form.EMPTY_ANSWER
                        && (kind.getValue().isExact() || kind.getValue().role() != RequestRole.SENDS))
                .filter(kind -> isBehind(
                                kind.getKey(),
                                kind.getValue().isExact() && kind.getValue().isWork())
                        || isSurplus(kind.getKey(), work.count(kind.getKey())))
                .sorted(Comparator.comparing(kind -> !first.contains(kind.getKey())))
                .map(kind -> ofOwnSteps(kind.getValue(), kind.getValue().count()));
        return Stream.concat(ofMessages, ofSteps).toList();
    }

    /** {@return the names of the topics and queues that get the same number of messages in each run without faults, without the word for their kind} */
    List<String> steadyPlaces() {
        return places(name -> !baselines.isBackground(name)
                && baselines
                        .agreed(run -> run.atRest().messagesOf(name).storedCount())
                        .isPresent());
    }

    /** {@return the names of the usual topics and queues that have got fewer messages} */
    List<String> emptierPlaces() {
        return places(this::lacksMessages);
    }

    private List<String> places(Predicate<String> isWanted) {
        return baselines.second().atRest().messages().keySet().stream()
                .filter(isWanted)
                .map(name -> name.substring(name.indexOf(' ') + 1))
                .toList();
    }

    /** {@return what the servers know only in this run} */
    List<String> newFacts() {
        Set<String> usual = baselines
                .both()
                .flatMap(run -> run.traces().facts().stream())
                .map(Occurrence::general)
                .collect(Collectors.toSet());
        return traces.facts().stream()
                .filter(fact -> !usual.contains(Occurrence.general(fact)))
                .toList();
    }
}
