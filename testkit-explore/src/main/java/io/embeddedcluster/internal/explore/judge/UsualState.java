package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.explore.judge.Difference.Harm;
import io.embeddedcluster.internal.explore.record.State;
import io.embeddedcluster.internal.explore.record.State.Contents;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    public List<Difference> differences(State state, Set<Place> withLessInput, LongUnaryOperator share) {
        boolean hasStores = state.hasStores() && samples.stream().allMatch(State::hasStores);
        UnaryOperator<Place> naming = naming();
        List<Map<Place, Contents>> usual = placesOfSamples(naming);
        List<Place> excused = withLessInput.stream().map(naming).toList();
        Map<Place, Contents> own = places(state, naming);
        return Stream.concat(own.keySet().stream(), usual.get(0).keySet().stream())
                .distinct()
                .sorted()
                .filter(place -> hasStores || !place.isStore())
                .flatMap(place -> compare(
                                place, own.getOrDefault(place, Contents.NONE), inEachSample(place, usual), share)
                        .filter(each -> each.harm() != Harm.LOST || !excused.contains(place)))
                .sorted(Comparator.comparing(Difference::harm))
                .limit(MOST_DIFFERENCES)
                .map(each -> each instanceof Difference.Similar similar && similar.harm() == Harm.LOST
                        ? new GeneratedIds(usual, own)
                                .missingIn(similar.place())
                                .orElse(each)
                        : each)
                .toList();
    }

    /** {@return a topic or queue in which this message lies aside} */
    Optional<Place> placeAside(State state, String message) {
        UnaryOperator<Place> naming = naming();
        List<Map<Place, Contents>> usual = placesOfSamples(naming);
        return state.places().entrySet().stream()
                .filter(own -> own.getValue().values().contains(message)
                        && liesAside(own.getKey(), own.getValue(), inEachSample(naming.apply(own.getKey()), usual)))
                .map(Map.Entry::getKey)
                .min(Comparator.naturalOrder());
    }

    /** A message lies aside in a topic or queue that gets no message without faults. A queue whose messages have expired only delays a retry. */
    private static boolean liesAside(Place place, Contents own, List<Contents> usual) {
        return place.hasMessages()
                && own.expiredCount() < own.count()
                && usual.stream().allMatch(sample -> sample.count() == 0);
    }

    private static List<Contents> inEachSample(Place place, List<Map<Place, Contents>> usual) {
        return usual.stream()
                .map(sample -> sample.getOrDefault(place, Contents.NONE))
                .toList();
    }

    private List<Map<Place, Contents>> placesOfSamples(UnaryOperator<Place> naming) {
        return samples.stream().map(sample -> places(sample, naming)).toList();
    }

    private UnaryOperator<Place> naming() {
        UnaryOperator<String> mask = Mask.of(samples.stream()
                .map(sample ->
                        sample.places().keySet().stream().flatMap(Place::names).toList())
                .toList());
        return place -> place.renamed(mask);
    }

    private static Map<Place, Contents> places(State state, UnaryOperator<Place> naming) {
        return state.places().entrySet().stream()
                .collect(Collectors.toMap(place -> naming.apply(place.getKey()), Map.Entry::getValue, Contents::plus));
    }

    private static Stream<Difference> compare(
            Place place, Contents own, List<Contents> usual, LongUnaryOperator share) {
        long usualCount = usual.get(0).count();
        if (usual.stream().anyMatch(sample -> sample.count() != usualCount)) {
            return Stream.empty();
        }
        if (usualCount == 0 && place.hasMessages()) {
            return liesAside(place, own, usual) ? ofCounts(place, own, 0) : Stream.empty();
        }
        Stream<Difference> stuck =
                own.waitingCount() > 0 && usual.stream().allMatch(sample -> sample.waitingCount() == 0)
                        ? Stream.of(new Difference.Waiting(place, own.waitingCount()))
                        : Stream.empty();
        Mask mask = Mask.of(usual.stream().map(Contents::values).toList());
        List<Map<String, Long>> copies =
                usual.stream().map(sample -> copies(sample, mask)).distinct().toList();
        boolean hasValues = own.hasValues() && usual.stream().allMatch(Contents::hasValues) && copies.size() == 1;
        long dueCount = share.applyAsLong(usualCount);
        boolean hasItsShare = dueCount < usualCount
                && (hasValues ? commonCount(copies(own, mask), copies.get(0)) : own.count()) >= dueCount;
        Stream<Difference> ofData =
                hasValues ? ofValues(place, own, usual.get(0), mask) : ofCounts(place, own, usualCount);
        return Stream.concat(ofData.filter(each -> !hasItsShare || each.harm() == Harm.DOUBLED), stuck);
    }

    private static long commonCount(Map<String, Long> own, Map<String, Long> usual) {
        return usual.entrySet().stream()
                .mapToLong(value -> Math.min(value.getValue(), own.getOrDefault(value.getKey(), 0L)))
                .sum();
    }

    private static Map<String, Long> copies(Contents contents, UnaryOperator<String> mask) {
        return contents.values().stream()
                .collect(Collectors.groupingBy(mask, LinkedHashMap::new, Collectors.counting()));
    }

    private static Stream<Difference> ofCounts(Place place, Contents own, long usual) {
        Harm ofNewPlace = place.hasMessages() ? Harm.MOVED : Harm.WRONG;
        Harm harm = own.count() < usual ? Harm.LOST : usual == 0 ? ofNewPlace : Harm.DOUBLED;
        return own.count() == usual ? Stream.empty() : Stream.of(new Difference.Count(harm, place, own.count(), usual));
    }

    private static Stream<Difference> ofValues(Place place, Contents contents, Contents sample, Mask mask) {
        Map<String, List<String>> own = byForm(contents, mask);
        Map<String, List<String>> usual = byForm(sample, mask);
        List<Difference> ofNumbers = usual.entrySet().stream()
                .flatMap(form -> ofForm(place, own.getOrDefault(form.getKey(), List.of()), form.getValue(), mask))
                .toList();
        List<Difference> lost =
                ofNumbers.stream().filter(each -> each.harm() == Harm.LOST).toList();
        Stream<String> lostInSample = usual.entrySet().stream()
                .filter(form -> own.getOrDefault(form.getKey(), List.of()).size()
                        < form.getValue().size())
                .map(form -> form.getValue().getFirst());
        Optional<Difference> wrong = contents.values().stream()
                .filter(value -> !usual.containsKey(mask.apply(value)))
                .findFirst()
                .map(value -> Words.nearest(value, lostInSample)
                        .<Difference>map(right -> new Difference.OtherValue(place, value, right))
                        .orElseGet(() -> new Difference.Copies(
                                place, value, Collections.frequency(contents.values(), value), 0)));
        return Stream.concat(
                ofNumbers.stream().filter(each -> each.harm() == Harm.DOUBLED).limit(1),
                wrong.or(() -> lost.stream().findFirst()).stream());
    }

    /** {@return the values by their masked form} */
    private static Map<String, List<String>> byForm(Contents contents, Mask mask) {
        return contents.values().stream().collect(Collectors.groupingBy(mask, LinkedHashMap::new, Collectors.toList()));
    }

    /** Compares the numbers of the values that have one masked form. */
    private static Stream<Difference> ofForm(Place place, List<String> own, List<String> usual, Mask mask) {
        if (own.size() == usual.size()) {
            return Stream.empty();
        }
        if (!mask.varies(usual.getFirst())) {
            return Stream.of(new Difference.Copies(place, usual.getFirst(), own.size(), usual.size()));
        }
        boolean isEachOnce = Set.copyOf(usual).size() == usual.size();
        return Stream.of(own.stream()
                .filter(value -> isEachOnce && own.size() > usual.size() && Collections.frequency(own, value) > 1)
                .findFirst()
                .<Difference>map(value -> new Difference.Copies(place, value, Collections.frequency(own, value), 1))
                .orElseGet(() -> new Difference.Similar(
                        place, (own.isEmpty() ? usual : own).getLast(), own.size(), usual.size())));
    }
}
