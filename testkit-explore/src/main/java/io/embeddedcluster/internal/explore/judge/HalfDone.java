package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.explore.record.State;
import io.embeddedcluster.internal.explore.record.TestCalls;
import io.embeddedcluster.internal.explore.record.Usual;
import io.embeddedcluster.internal.history.RecordText;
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
import java.util.function.UnaryOperator;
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
    private record Item(String place, String value) {}

    /** How often a state has each value, and how many messages wait in each place. */
    private record Content(Map<Item, Long> counts, Map<String, Long> waitingCounts) {

        long count(Item item) {
            return counts.getOrDefault(item, 0L);
        }
    }

    private final List<TestCalls> samples;
    private final UnaryOperator<String> mask;
    private final Content own;
    private final Set<String> readPlaces;

    private HalfDone(List<TestCalls> samples, State state) {
        this.samples = samples;
        mask = Mask.of(samples.stream()
                .map(sample -> places(sample)
                        .flatMap(place -> Stream.concat(Stream.of(place.getKey()), place.getValue().values().stream()))
                        .collect(Collectors.toSet()))
                .toList());
        own = content(state);
        readPlaces = Stream.concat(samples.stream().flatMap(HalfDone::places), state.places().entrySet().stream())
                .filter(place -> place.getValue().kind() == State.Kind.EFFECTS || isRead(place.getKey()))
                .map(place -> mask.apply(place.getKey()))
                .collect(Collectors.toSet());
    }

    /**
     * Returns the part that exists and the part that is missing.
     *
     * @param state at rest, after the test has failed
     * @param keepsApplication false if the test may have closed an application that would still do the missing part
     */
    static Optional<Difference> of(Usual usual, State state, boolean keepsApplication) {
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

    private static Stream<Map.Entry<String, State.Place>> places(TestCalls sample) {
        return states(sample).flatMap(state -> state.places().entrySet().stream());
    }

    /** The name of a table can begin with its schema, which a statement can lack. */
    private boolean isRead(String place) {
        String name = Occurrence.general(place).toLowerCase(Locale.ROOT).replaceFirst("^table \\w+\\.", "table ");
        return samples.stream().allMatch(sample -> sample.reads().stream().anyMatch(read -> name.endsWith(" " + read)));
    }

    private Content content(State state) {
        Content content = new Content(new LinkedHashMap<>(), new HashMap<>());
        state.places().forEach((name, place) -> {
            String masked = mask.apply(name);
            content.waitingCounts().merge(masked, place.waitingCount(), Long::sum);
            if (place.hasValues()) {
                place.values()
                        .forEach(value -> content.counts().merge(new Item(masked, mask.apply(value)), 1L, Long::sum));
            } else {
                content.counts().merge(new Item(masked, UNKNOWN), place.count(), Long::sum);
            }
        });
        return content;
    }

    private Optional<Difference> difference() {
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
        private final Content before;
        private final Content after;
        private final List<Item> items;

        Call(int index) {
            List<TestCalls.Call> all =
                    samples.stream().map(sample -> sample.calls().get(index)).toList();
            List<Content> befores =
                    all.stream().map(call -> content(call.before())).toList();
            List<Content> afters =
                    all.stream().map(call -> content(call.after())).toList();
            name = all.get(0).name();
            before = befores.get(0);
            after = afters.get(0);
            Set<String> unsteady = Stream.of(befores, afters)
                    .flatMap(contents -> items(contents.stream())
                            .filter(item -> contents.stream()
                                            .map(content -> content.count(item))
                                            .distinct()
                                            .count()
                                    > 1))
                    .map(Item::place)
                    .collect(Collectors.toSet());
            items = items(Stream.of(after, before, own))
                    .filter(item -> !unsteady.contains(item.place()))
                    .toList();
        }

        private Stream<Item> items(Stream<Content> contents) {
            return contents.flatMap(content -> content.counts().keySet().stream())
                    .distinct();
        }

        private Stream<Item> read() {
            return items.stream().filter(item -> readPlaces.contains(item.place()));
        }

        /** A call that changes nothing of what the test reads says nothing. */
        boolean isWholeOrUndone() {
            return changed(before, after).isPresent()
                    && (changed(before, own).isEmpty() || changed(own, after).isEmpty());
        }

        Optional<Difference> half() {
            boolean isBetween = read().allMatch(item ->
                    Long.signum(own.count(item) - before.count(item)) * Long.signum(own.count(item) - after.count(item))
                            <= 0);
            boolean hasNewValue = items.stream().anyMatch(item -> before.count(item) + after.count(item) == 0);
            boolean hasWaitingWork = own.waitingCounts().entrySet().stream()
                    .anyMatch(place -> place.getValue() > after.waitingCounts().getOrDefault(place.getKey(), 0L));
            return changed(before, own)
                    .filter(any -> isBetween && !hasNewValue && !hasWaitingWork)
                    .flatMap(done -> changed(own, after)
                            .map(missing -> new Difference(Difference.Harm.HALF_DONE, words(done, missing))));
        }

        /** {@return a value that the test reads, and that two states do not have equally often} A new value says more than a removed value. */
        private Optional<Item> changed(Content earlier, Content later) {
            return read().filter(item -> earlier.count(item) != later.count(item))
                    .min(Comparator.comparing(item -> later.count(item) < earlier.count(item)));
        }

        private String words(Item done, Item missing) {
            String first =
                    done.place() + (own.count(done) > before.count(done) ? " has " : " no longer has ") + words(done);
            String second = (missing.place().equals(done.place()) ? "" : missing.place() + " ")
                    + (after.count(missing) > own.count(missing) ? "lacks " : "still has ")
                    + words(missing);
            return name + " has failed. " + Character.toUpperCase(first.charAt(0)) + first.substring(1) + ", but "
                    + second;
        }

        private String words(Item item) {
            return item.value().equals(UNKNOWN) ? "a value of this call" : RecordText.quoted(item.value());
        }
    }
}
