package io.embeddedcluster.internal.explore.plan.count;

import io.embeddedcluster.internal.bridge.AddedDurability;
import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.catalog.ClientCalls;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.explore.record.OwnCalls;
import io.embeddedcluster.internal.explore.record.Usual;
import io.embeddedcluster.internal.moment.FaultCatalog;
import io.embeddedcluster.internal.moment.MomentNames;
import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.internal.moment.Occurrence;
import java.io.Serializable;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The moments of one run without faults, under four kinds of names, from the most exact to the widest. A worker sends this record to the test's JVM.
 *
 * @param withNumbers for a name with a subject, the few moments that differ only in the numbers of this subject
 * @param stepCount the number of answers and effects; the counts are complete only up to {@link Usual#MOST_STEPS}
 * @param sources the topics and queues from which a client has received messages
 * @param lists the lists that have got an effect
 * @param wrongAddresses one sentence for each instance that reaches a cluster without its own ports
 * @param clients the methods that have shown whose call a request is; empty for a command
 */
public record MomentCounts(
        Map<String, Count> bySubject,
        Map<String, Count> ofAnyClient,
        Map<String, Count> wide,
        Map<String, Count> widest,
        Map<String, Map<String, Count>> withNumbers,
        long stepCount,
        List<String> sources,
        List<String> lists,
        OwnCalls ownCalls,
        List<String> wrongAddresses,
        List<ClientCalls> clients)
        implements Serializable {

    /** If one kind of request of one client has more subjects, all of them are one moment. */
    static final int MOST_SUBJECTS = 6;

    /**
     * The parts of a {@link FaultType} that a plan needs.
     *
     * @param suitsSetUp whether the set-up of the test asks for a fault of {@link FaultType#ON_REQUEST}
     */
    public record Option(String name, FaultType.Side side, int rank, Set<FaultType.Trait> traits, boolean suitsSetUp)
            implements Serializable {

        /** {@return whether the fault outlasts the waits of a test} */
        public boolean lastsLong() {
            return traits.contains(FaultType.Trait.LASTS_LONG);
        }

        /** {@return whether the fault comes only at the sends of the test} */
        boolean addsInput() {
            return traits.contains(FaultType.Trait.ADDS_INPUT);
        }

        /** {@return whether only a plan in real time has the fault} */
        public boolean needsRealTime() {
            return traits.contains(FaultType.Trait.ONLY_IN_REAL_TIME);
        }

        /** {@return a function that lists the faults at an occurrence} The clusters must run. */
        static Function<Occurrence, List<Option>> at(Moments moments) {
            Function<Occurrence, List<FaultType>> types = FaultCatalog.ofOccurrences(moments);
            return occurrence -> {
                Set<String> losses = Bridge.lasting()
                        .durabilityOf(occurrence.member().cluster())
                        .map(AddedDurability::losses)
                        .orElse(Set.of());
                return types.apply(occurrence).stream()
                        .map(type -> new Option(
                                type.name(), type.side(), type.rank(), type.traits(), losses.contains(type.name())))
                        .toList();
            };
        }
    }

    /**
     * One moment.
     *
     * @param api the name of its request, or {@link FaultType#EFFECT} or {@link FaultType#START}
     * @param counts how often each side came, at least
     * @param faultTypes what can happen at the moment
     * @param inputCalls for each side, the numbers of the test's {@link OwnCalls}
     * @param unusualCalls the numbers of the calls after which the client has gone on in another way than usually
     * @param idleCalls the numbers of the requests that have found nothing to read or to change, as an empty poll does
     * @param fingerprint equal for two moments that stand for the same occurrences, as the keys of one script do
     */
    public record Moment(
            String name,
            String api,
            RequestRole role,
            Map<FaultType.Side, Integer> counts,
            List<Option> faultTypes,
            Map<FaultType.Side, Set<Integer>> inputCalls,
            Set<Integer> unusualCalls,
            Set<Integer> idleCalls,
            long fingerprint)
            implements Serializable {

        /** {@return a fingerprint that also stands for one more number} */
        static long mix(long fingerprint, long number) {
            return Long.rotateLeft(fingerprint * 0x9E3779B97F4A7C15L, Integer.SIZE) + number;
        }

        /** {@return the numbers of the calls on one side, from 1} */
        public List<Integer> calls(FaultType.Side side) {
            return IntStream.rangeClosed(1, counts.getOrDefault(side, 0))
                    .boxed()
                    .toList();
        }

        /** {@return the numbers of the calls on one side that are no input of the test} */
        public List<Integer> callsOfApplication(FaultType.Side side) {
            Set<Integer> ofTest = inputCalls.getOrDefault(side, Set.of());
            return calls(side).stream().filter(call -> !ofTest.contains(call)).toList();
        }

        /** {@return this moment with only some of its faults} */
        public Moment only(Predicate<Option> some) {
            return new Moment(
                    name,
                    api,
                    role,
                    counts,
                    faultTypes.stream().filter(some).toList(),
                    inputCalls,
                    unusualCalls,
                    idleCalls,
                    fingerprint);
        }

        /** {@return whether all occurrences are input of the test} */
        public boolean isInput() {
            return counts.keySet().stream()
                    .allMatch(side -> callsOfApplication(side).isEmpty());
        }
    }

    /**
     * One moment, with the other names of its first occurrence.
     *
     * @param isOfApplication false if the client belongs to the test
     * @param isReadingOfTest whether the test itself reads the queue, or makes the statement
     * @param isStatement whether the name comes from the code of the application, and not from its data
     */
    public record Count(
            Moment moment,
            MethodsOfMoment methods,
            String wideName,
            String widestName,
            List<String> namesForAnyClient,
            boolean isOfApplication,
            boolean isReadingOfTest,
            boolean isStatement)
            implements Serializable {}

    /** {@return how many requests with input of the test the servers have handled} */
    public int inputCount() {
        return wide.values().stream()
                .filter(count -> count.moment().role() == RequestRole.SENDS)
                .mapToInt(count -> count.moment()
                        .inputCalls()
                        .getOrDefault(FaultType.Side.AFTER, Set.of())
                        .size())
                .sum();
    }

    /** {@return the moments of the application in this run, under the most exact names that another run has too} */
    public List<Moment> sharedWith(MomentCounts other) {
        Map<String, Moment> shared = new LinkedHashMap<>();
        wide.values().stream()
                .filter(Count::isOfApplication)
                .filter(count -> count.moment().role().isWork() || other.hasOfApplication(count.widestName()))
                .flatMap(count -> shared(count, other))
                .forEach(moment -> shared.put(moment.name(), moment));
        return List.copyOf(shared.values());
    }

    private boolean hasOfApplication(String widestName) {
        return wide.values().stream()
                .anyMatch(count -> count.isOfApplication() && count.widestName().equals(widestName));
    }

    /** {@return whether a moment or one of its faults has this text in its name, also if the moment is the test's own} */
    public boolean mentions(String part) {
        return Stream.of(bySubject, ofAnyClient, wide)
                .flatMap(counts -> counts.values().stream())
                .map(Count::moment)
                .anyMatch(moment -> MomentNames.contains(moment.name(), part)
                        || moment.faultTypes().stream()
                                .anyMatch(fault -> fault.name().contains(part)));
    }

    /** {@return whether this run has a moment whose name has no client id} */
    public boolean has(String name) {
        return ofAnyClient.containsKey(name) || widest.containsKey(name);
    }

    private Stream<Moment> shared(Count ofAnySubject, MomentCounts other) {
        String name = ofAnySubject.moment().name();
        List<Count> exact = bySubject.values().stream()
                .filter(count -> count.wideName().equals(name))
                .toList();
        List<String> exactNames =
                exact.stream().map(count -> count.moment().name()).toList();
        // A poller can add a statement to only one run, and an application can have many tables.
        List<String> inBoth =
                exactNames.stream().filter(other.bySubject::containsKey).toList();
        if (ofAnySubject.isStatement() && !inBoth.isEmpty()) {
            return withoutReadings(inBoth, MomentCounts::bySubject, other);
        }
        if (areShared(exactNames, other.bySubject)) {
            return withoutReadings(exactNames, MomentCounts::bySubject, other);
        }
        if (other.wide.containsKey(name)) {
            return ofBoth(ofAnySubject, other.wide)
                    .filter(any -> exact.isEmpty() || !exact.stream().allMatch(Count::isReadingOfTest));
        }
        List<String> withoutClient = exact.stream()
                .flatMap(count -> count.namesForAnyClient().stream())
                .distinct()
                .toList();
        return areShared(withoutClient, other.ofAnyClient)
                ? withoutReadings(withoutClient, MomentCounts::ofAnyClient, other)
                : Stream.ofNullable(widest.get(ofAnySubject.widestName()))
                        .flatMap(count -> ofBoth(count, other.widest));
    }

    private static boolean areShared(List<String> names, Map<String, Count> others) {
        return !names.isEmpty()
                && names.size() <= MOST_SUBJECTS
                && others.keySet().containsAll(names);
    }

    /** A subject keeps its numbers if both runs have the same numbers. But a longer number, such as a port, can differ in the next JVM. So such a number stays only if two subjects would otherwise have one name. */
    private Stream<Moment> withoutReadings(
            List<String> names, Function<MomentCounts, Map<String, Count>> level, MomentCounts other) {
        return names.stream().flatMap(name -> {
            Map<String, Count> exact = withNumbers.getOrDefault(name, Map.of());
            Map<String, Count> ofOther = other.withNumbers.getOrDefault(name, Map.of());
            boolean areSteady = exact.keySet().equals(ofOther.keySet())
                    && exact.keySet().stream().anyMatch(each -> exact.size() > 1 || !each.matches(".*\\d\\d.*"));
            return (areSteady
                            ? exact.values().stream()
                            : Stream.ofNullable(level.apply(this).get(name)))
                    .filter(count -> !count.isReadingOfTest())
                    .flatMap(count -> ofBoth(count, areSteady ? ofOther : level.apply(other)));
        });
    }

    /** {@return one moment for each method of the application, if several methods make the requests in both runs} */
    private static Stream<Moment> ofBoth(Count own, Map<String, Count> others) {
        Count other = others.getOrDefault(own.moment().name(), own);
        List<String> methods = own.methods().sharedWith(other.methods());
        boolean needsWhole = methods.isEmpty()
                || (own.methods().lackCalls() && other.methods().lackCalls());
        return Stream.concat(
                methods.stream()
                        .map(method -> least(
                                own.methods().momentOf(method), other.methods().momentOf(method))),
                Stream.of(least(own.moment(), other.moment())).filter(_ -> needsWhole));
    }

    /** {@return the moment with the smaller counts of both runs} */
    private static Moment least(Moment moment, Moment other) {
        Map<FaultType.Side, Integer> counts = new EnumMap<>(moment.counts());
        // If the test and the application share a moment, a smaller count could cut off all calls of the application.
        if (moment.inputCalls().values().stream().allMatch(Set::isEmpty) || moment.isInput()) {
            counts.replaceAll((side, count) -> Math.min(count, other.counts().getOrDefault(side, count)));
        }
        return new Moment(
                moment.name(),
                moment.api(),
                moment.role(),
                counts,
                moment.faultTypes(),
                moment.inputCalls(),
                moment.unusualCalls(),
                moment.idleCalls(),
                Moment.mix(moment.fingerprint(), other.fingerprint()));
    }
}
