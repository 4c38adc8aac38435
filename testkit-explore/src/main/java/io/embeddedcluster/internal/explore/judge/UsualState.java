package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.explore.judge.Difference.Harm;
import io.embeddedcluster.internal.explore.record.State;
import io.embeddedcluster.internal.explore.record.State.Kind;
import io.embeddedcluster.internal.explore.record.State.Place;
import io.embeddedcluster.internal.history.RecordText;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares a state with the states of the runs without faults. If these states differ in the values of a place, only the number of its values counts.
 * If they differ in this number too, the place does not count.
 *
 * @param samples at least one state
 */
public record UsualState(List<State> samples) {

    private static final int MOST_DIFFERENCES = 20;

    /** {@return the first difference of each kind in each place, the most telling first} */
    public List<Difference> differences(State state) {
        return differences(state, Set.of(), LongUnaryOperator.identity());
    }

    /**
     * Returns the same for a test that has ended early.
     *
     * @param withLessInput the places whose losses do not count
     * @param share for a number of values without faults, how many values the test has asked for in this run
     */
    public List<Difference> differences(State state, Set<String> withLessInput, LongUnaryOperator share) {
        boolean hasStores = state.hasStores() && samples.stream().allMatch(State::hasStores);
        UnaryOperator<String> naming = naming();
        List<Map<String, Place>> usual = placesOfSamples(naming);
        List<String> excused = withLessInput.stream().map(naming).toList();
        Map<String, Place> own = places(state, naming);
        Map<String, Place> all = new TreeMap<>(own);
        all.putAll(usual.get(0));
        return all.entrySet().stream()
                .filter(place -> hasStores || place.getValue().kind() != Kind.STORED)
                .flatMap(place -> {
                    String name = place.getKey();
                    Kind kind = place.getValue().kind();
                    return compare(name, own.getOrDefault(name, empty(kind)), inEachSample(name, kind, usual), share)
                            .filter(each -> each.harm() != Difference.Harm.LOST || !excused.contains(name));
                })
                .sorted(Comparator.comparing(Difference::harm))
                .limit(MOST_DIFFERENCES)
                .toList();
    }

    /** {@return a topic or queue in which this message lies aside} */
    Optional<String> placeAside(State state, String message) {
        UnaryOperator<String> naming = naming();
        List<Map<String, Place>> usual = placesOfSamples(naming);
        return state.places().entrySet().stream()
                .filter(place -> {
                    Place own = place.getValue();
                    return own.values().contains(message)
                            && liesAside(own, inEachSample(naming.apply(place.getKey()), own.kind(), usual));
                })
                .map(Map.Entry::getKey)
                .min(Comparator.naturalOrder());
    }

    /** A message lies aside in a topic or queue that gets no message without faults. A queue whose messages have expired only delays a retry. */
    private static boolean liesAside(Place own, List<Place> usual) {
        return own.kind() == Kind.MESSAGES
                && own.expiredCount() < own.count()
                && usual.stream().allMatch(place -> place.count() == 0);
    }

    private static List<Place> inEachSample(String name, Kind kind, List<Map<String, Place>> usual) {
        return usual.stream()
                .map(sample -> sample.getOrDefault(name, empty(kind)))
                .toList();
    }

    private static Place empty(Kind kind) {
        return new Place(kind, 0, List.of(), 0);
    }

    private List<Map<String, Place>> placesOfSamples(UnaryOperator<String> naming) {
        return samples.stream().map(sample -> places(sample, naming)).toList();
    }

    private UnaryOperator<String> naming() {
        return Mask.of(samples.stream().map(sample -> sample.places().keySet()).toList());
    }

    private static Map<String, Place> places(State state, UnaryOperator<String> naming) {
        return state.places().entrySet().stream()
                .collect(Collectors.toMap(place -> naming.apply(place.getKey()), Map.Entry::getValue, Place::plus));
    }

    private static Stream<Difference> compare(String name, Place own, List<Place> usual, LongUnaryOperator share) {
        long usualCount = usual.get(0).count();
        if (usual.stream().anyMatch(place -> place.count() != usualCount)) {
            return Stream.empty();
        }
        if (usualCount == 0 && own.kind() == Kind.MESSAGES) {
            return liesAside(own, usual) ? ofCounts(name, own, 0) : Stream.empty();
        }
        Stream<Difference> stuck = own.waitingCount() > 0 && usual.stream().allMatch(place -> place.waitingCount() == 0)
                ? Stream.of(new Difference(
                        Harm.STUCK,
                        name + " has " + number(own.waitingCount(), own.kind()) + " that no consumer has confirmed"))
                : Stream.empty();
        UnaryOperator<String> mask = Mask.of(usual.stream().map(Place::values).toList());
        List<Map<String, Long>> copies =
                usual.stream().map(place -> copies(place, mask)).distinct().toList();
        boolean hasValues = own.hasValues() && usual.stream().allMatch(Place::hasValues) && copies.size() == 1;
        long dueCount = share.applyAsLong(usualCount);
        boolean hasItsShare = dueCount < usualCount
                && (hasValues ? commonCount(copies(own, mask), copies.get(0)) : own.count()) >= dueCount;
        Stream<Difference> ofData =
                hasValues ? ofValues(name, own, mask, copies.get(0)) : ofCounts(name, own, usualCount);
        return Stream.concat(ofData.filter(each -> !hasItsShare || each.harm() == Harm.DOUBLED), stuck);
    }

    private static long commonCount(Map<String, Long> own, Map<String, Long> usual) {
        return usual.entrySet().stream()
                .mapToLong(value -> Math.min(value.getValue(), own.getOrDefault(value.getKey(), 0L)))
                .sum();
    }

    private static Map<String, Long> copies(Place place, UnaryOperator<String> mask) {
        return place.values().stream().collect(Collectors.groupingBy(mask, LinkedHashMap::new, Collectors.counting()));
    }

    private static Stream<Difference> ofCounts(String name, Place own, long usual) {
        Harm ofNewPlace = own.kind() == Kind.MESSAGES ? Harm.MOVED : Harm.WRONG;
        Harm harm = own.count() < usual ? Harm.LOST : usual == 0 ? ofNewPlace : Harm.DOUBLED;
        return own.count() == usual
                ? Stream.empty()
                : Stream.of(new Difference(
                        harm, name + " has " + number(own.count(), own.kind()) + ", and " + usual + " without faults"));
    }

    private static Stream<Difference> ofValues(
            String name, Place place, UnaryOperator<String> mask, Map<String, Long> usual) {
        Map<String, Long> own = copies(place, mask);
        Function<String, String> often =
                value -> name + " has " + quoted(value) + " " + Difference.times(own.getOrDefault(value, 0L)) + ", and "
                        + Difference.times(usual.getOrDefault(value, 0L)) + " without faults";
        Optional<String> doubled = usual.keySet().stream()
                .filter(value -> own.getOrDefault(value, 0L) > usual.getOrDefault(value, 0L))
                .findFirst();
        List<String> lost = usual.keySet().stream()
                .filter(value -> own.getOrDefault(value, 0L) < usual.getOrDefault(value, 0L))
                .toList();
        Optional<Difference> wrong = place.values().stream()
                .filter(value -> !usual.containsKey(mask.apply(value)))
                .findFirst()
                .map(value -> new Difference(
                        Harm.WRONG,
                        name + " has "
                                + Words.nearest(value, lost.stream())
                                        .map(right ->
                                                RecordText.quoted(Mask.besideUsual(value, mask.apply(value), right))
                                                        + ", and " + quoted(right))
                                        .orElseGet(() -> RecordText.quoted(value) + " "
                                                + Difference.times(Collections.frequency(place.values(), value))
                                                + ", and never")
                                + " without faults"));
        return Stream.concat(
                doubled.map(value -> new Difference(Harm.DOUBLED, often.apply(value))).stream(),
                wrong
                        .or(() -> lost.stream()
                                .findFirst()
                                .map(value -> new Difference(
                                        Harm.LOST,
                                        own.containsKey(value)
                                                ? often.apply(value)
                                                : name + " lacks " + quoted(value))))
                        .stream());
    }

    private static String quoted(String masked) {
        return RecordText.quoted(Mask.readable(masked));
    }

    private static String number(long count, Kind kind) {
        return count + (kind == Kind.MESSAGES ? " message" : " value") + (count == 1 ? "" : "s");
    }
}
