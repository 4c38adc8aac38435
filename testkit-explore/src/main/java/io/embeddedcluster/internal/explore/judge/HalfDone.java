package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.explore.record.State;
import io.embeddedcluster.internal.explore.record.State.Contents;
import io.embeddedcluster.internal.explore.record.TestCalls;
import io.embeddedcluster.internal.explore.record.Usual;
import io.embeddedcluster.internal.moment.Occurrence;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides whether the data that a test reads has one part of the work of a call, and lacks another part. Each other change of the data can be the
 * application's way to handle the error, so it excludes a find.
 */
final class HalfDone {

    /** Stands for a value that the testkit does not know. */
    private static final String UNKNOWN = "";

    /** One value of one place, without the words that differ between the runs. */
    private record Item(Place place, String value) {}

    /** How often a state has each value, and how many messages wait in each place. */
    private record Tally(Map<Item, Long> counts, Map<Place, Long> waitingCounts) {

        long count(Item item) {
            return counts.getOrDefault(item, 0L);
        }
    }

    private final List<TestCalls> samples;
    private final State state;
    private final Mask mask;
    private final Tally own;
    private final Set<Place> readPlaces;

    private HalfDone(List<TestCalls> samples, State state) {
        this.samples = samples;
        this.state = state;
        mask = Mask.of(samples.stream()
                .map(sample -> places(sample)
                        .flatMap(place -> Stream.concat(place.getKey().names(), place.getValue().values().stream()))
                        .collect(Collectors.toSet()))
                .toList());
        own = tally(state);
        readPlaces = Stream.concat(samples.stream().flatMap(HalfDone::places), state.places().entrySet().stream())
                .filter(place -> place.getKey().kind() == Place.Kind.LIST || isRead(place.getKey()))
                .map(place -> place.getKey().renamed(mask))
                .collect(Collectors.toSet());
    }

    /**
     * Returns the part that exists and the part that is missing.
     *
     * @param state at rest, after the test has failed
     * @param keepsApplication false if the test may have closed an application that would still do the missing part
     */
    static Optional<Difference.Decisive> of(Usual usual, State state, boolean keepsApplication) {
        List<TestCalls> samples = Objects.requireNonNullElse(usual.calls(), List.of());
        boolean mayWorkLater = usual.background() == null
                || !usual.background().isEmpty()
                || samples.stream().anyMatch(TestCalls::hasLaterWork);
        boolean isComparable = samples.stream().map(HalfDone::names).distinct().count() == 1
                && samples.stream().noneMatch(TestCalls::hasCleanup)
                && Stream.concat(Stream.of(state), samples.stream().flatMap(HalfDone::states))
                        .allMatch(State::hasStores);
        return isComparable && (keepsApplication || !mayWorkLater)
                ? new HalfDone(samples, state).difference()
                : Optional.empty();
    }

    private static List<String> names(TestCalls sample) {
        return sample.calls().stream().map(TestCalls.Call::name).toList();
    }

    private static Stream<State> states(TestCalls sample) {
        return sample.calls().stream().flatMap(call -> Stream.of(call.before(), call.after()));
    }

    private static Stream<Map.Entry<Place, Contents>> places(TestCalls sample) {
        return states(sample).flatMap(state -> state.places().entrySet().stream());
    }

    /** A statement can lack the schema of its table, so the scope of a place does not count. */
    private boolean isRead(Place place) {
        String name = Occurrence.general(place.name()).toLowerCase(Locale.ROOT);
        return samples.stream().allMatch(sample -> sample.reads().contains(name));
    }

    private Tally tally(State state) {
        Tally tally = new Tally(new LinkedHashMap<>(), new HashMap<>());
        state.places().forEach((place, contents) -> {
            Place masked = place.renamed(mask);
            tally.waitingCounts().merge(masked, contents.waitingCount(), Long::sum);
            if (contents.hasValues()) {
                contents.values()
                        .forEach(value -> tally.counts().merge(new Item(masked, mask.apply(value)), 1L, Long::sum));
            } else {
                tally.counts().merge(new Item(masked, UNKNOWN), contents.count(), Long::sum);
            }
        });
        return tally;
    }

    /** {@return a real value for an item, from this run if it has such a value} */
    private String example(Item item) {
        return Stream.concat(state.places().entrySet().stream(), places(samples.getFirst()))
                .filter(place -> place.getKey().renamed(mask).equals(item.place()))
                .flatMap(place -> place.getValue().values().reversed().stream())
                .filter(value -> mask.apply(value).equals(item.value()))
                .findFirst()
                .orElse(UNKNOWN);
    }

    private Optional<Difference.Decisive> difference() {
        List<Call> calls = IntStream.range(0, samples.get(0).calls().size())
                .mapToObj(Call::new)
                .toList();
        return calls.stream().anyMatch(Call::isWholeOrUndone)
                ? Optional.empty()
                : calls.stream().flatMap(call -> call.half().stream()).findFirst();
    }

    /** Compares the state with one call. A place counts only if all samples agree on it. */
    private final class Call {
        private final String name;
        private final Tally before;
        private final Tally after;
        private final List<Item> items;

        Call(int index) {
            List<TestCalls.Call> all =
                    samples.stream().map(sample -> sample.calls().get(index)).toList();
            List<Tally> befores = all.stream().map(call -> tally(call.before())).toList();
            List<Tally> afters = all.stream().map(call -> tally(call.after())).toList();
            name = all.get(0).name();
            before = befores.get(0);
            after = afters.get(0);
            Set<Place> unsteady = Stream.of(befores, afters)
                    .flatMap(tallies -> items(tallies.stream())
                            .filter(item -> tallies.stream()
                                            .map(tally -> tally.count(item))
                                            .distinct()
                                            .count()
                                    > 1))
                    .map(Item::place)
                    .collect(Collectors.toSet());
            items = items(Stream.of(after, before, own))
                    .filter(item -> !unsteady.contains(item.place()))
                    .toList();
        }

        private Stream<Item> items(Stream<Tally> tallies) {
            return tallies.flatMap(tally -> tally.counts().keySet().stream()).distinct();
        }

        private Stream<Item> read() {
            return items.stream().filter(item -> readPlaces.contains(item.place()));
        }

        /** A call that changes nothing of what the test reads says nothing. */
        boolean isWholeOrUndone() {
            return changed(before, after).isPresent()
                    && (changed(before, own).isEmpty() || changed(own, after).isEmpty());
        }

        Optional<Difference.Decisive> half() {
            boolean isBetween = read().allMatch(item ->
                    Long.signum(own.count(item) - before.count(item)) * Long.signum(own.count(item) - after.count(item))
                            <= 0);
            boolean hasNewValue = items.stream().anyMatch(item -> before.count(item) + after.count(item) == 0);
            boolean hasWaitingWork = own.waitingCounts().entrySet().stream()
                    .anyMatch(place -> place.getValue() > after.waitingCounts().getOrDefault(place.getKey(), 0L));
            return changed(before, own)
                    .filter(any -> isBetween && !hasNewValue && !hasWaitingWork)
                    .flatMap(done -> changed(own, after)
                            .map(missing -> new HalfOfCall(name, part(done, before, own), part(missing, own, after))));
        }

        /** {@return a value that the test reads, and that two states do not have equally often} A new value says more than a removed value. */
        private Optional<Item> changed(Tally earlier, Tally later) {
            return read().filter(item -> earlier.count(item) != later.count(item))
                    .min(Comparator.comparing(item -> later.count(item) < earlier.count(item)));
        }

        private HalfOfCall.Part part(Item item, Tally earlier, Tally later) {
            String value = example(item);
            return new HalfOfCall.Part(
                    item.place(), value, mask.varies(value), later.count(item) > earlier.count(item));
        }
    }
}
