package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.explore.judge.ValueCounts.Item;
import io.embeddedcluster.internal.explore.record.State;
import io.embeddedcluster.internal.explore.record.State.Contents;
import io.embeddedcluster.internal.explore.record.Usual;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says how much of the work of its calls the state of a failed run has. A place counts only if the runs without faults agree on it. */
final class DataOfCalls {

    /** How much of the work of one call the state has. */
    sealed interface Extent {
        /** The state is as before the call. Without {@code hasWork}, the testkit sees no work of this call in any run. */
        record Undone(boolean hasWork) implements Extent {}

        record Whole() implements Extent {}

        /** The data that the test reads has one part of the work, and lacks another part. */
        record Half(HalfOfCall parts) implements Extent {}

        /** The state has a change that can be the application's way to handle the error, or that the test does not read. */
        record Handled(Difference change) implements Extent {}

        /** The work of other calls differs too. */
        record Unclear() implements Extent {}
    }

    private final List<MadeCall> calls;
    private final List<State> asked;
    private final State state;
    private final Mask mask;
    private final IdentityHashMap<State, ValueCounts> counted = new IdentityHashMap<>();
    private final Set<Place> readPlaces;
    private final ValueCounts own;

    /** The test must have made a call that changes data. */
    DataOfCalls(Usual usual, MadeCalls made, State state) {
        this.state = state;
        calls = made.writing();
        asked = made.statesBeforeNext().orElse(usual.states());
        mask = Mask.of(made.samples().stream()
                .map(sample -> places(sample.calls().stream().flatMap(call -> Stream.of(call.before(), call.after())))
                        .flatMap(place -> Stream.concat(place.getKey().names(), place.getValue().values().stream()))
                        .collect(Collectors.toSet()))
                .toList());
        readPlaces = places(examples())
                .map(Map.Entry::getKey)
                .filter(usual::isRead)
                .map(place -> place.renamed(mask))
                .collect(Collectors.toSet());
        own = counts(state);
    }

    private static Stream<Map.Entry<Place, Contents>> places(Stream<State> states) {
        return states.flatMap(each -> each.places().entrySet().stream());
    }

    /** {@return the states whose values a report can show, this run's state first} */
    private Stream<State> examples() {
        return Stream.concat(
                Stream.of(state),
                calls.stream()
                        .flatMap(call -> Stream.of(
                                call.afters().getFirst(), call.befores().getFirst())));
    }

    private ValueCounts counts(State any) {
        return counted.computeIfAbsent(any, _ -> ValueCounts.of(any, mask));
    }

    private ValueCounts before(MadeCall call) {
        return counts(call.befores().getFirst());
    }

    private ValueCounts after(MadeCall call) {
        return counts(call.afters().getFirst());
    }

    /** {@return the state after all calls, if some of them have done nothing} */
    private ValueCounts without(List<MadeCall> undone) {
        ValueCounts rest = after(calls.getLast());
        for (MadeCall call : undone) {
            rest = rest.changed(after(call), before(call));
        }
        return rest;
    }

    /** {@return the values of some states and of this run, in the places on which the runs without faults agree around some calls} */
    private List<Item> steadyItems(List<MadeCall> around, ValueCounts... states) {
        Set<Place> unsteady = Stream.concat(around.stream(), Stream.of(calls.getLast()))
                .flatMap(call -> Stream.of(call.befores(), call.afters()))
                .flatMap(samples -> differing(samples.stream().map(this::counts).toList()))
                .map(Item::place)
                .collect(Collectors.toSet());
        return ValueCounts.items(Stream.concat(Stream.of(states), Stream.of(own)))
                .filter(item -> !unsteady.contains(item.place()))
                .toList();
    }

    private static Stream<Item> differing(List<ValueCounts> states) {
        return ValueCounts.items(states.stream())
                .filter(item -> states.stream()
                        .anyMatch(each -> each.count(item) != states.getFirst().count(item)));
    }

    /** {@return the extent of the first of some calls, if the others have done nothing} */
    Extent extentOfFirst(List<MadeCall> failed) {
        MadeCall call = failed.getFirst();
        ValueCounts before = without(failed);
        ValueCounts after = before.changed(before(call), after(call));
        List<Item> items = steadyItems(failed, after, before);
        if (changed(items, before, own).isEmpty()) {
            return new Extent.Undone(changed(items, before, after).isPresent());
        }
        if (changed(items, own, after).isEmpty()) {
            return new Extent.Whole();
        }
        List<Item> read = items.stream().filter(this::isRead).toList();
        Predicate<Item> isNew = item -> before.count(item) == 0 && after.count(item) == 0;
        Predicate<Item> isOutside = item ->
                Long.signum(own.count(item) - before.count(item)) * Long.signum(own.count(item) - after.count(item))
                        > 0;
        // A later call that overwrites a value leaves a negative count.
        if (items.stream().anyMatch(item -> before.count(item) < 0)
                || read.stream().anyMatch(isOutside.and(isNew.negate()))) {
            return new Extent.Unclear();
        }
        // Reference exploration#a-call-that-has-failed-halfway: the application has stored a value that it never stores
        // without faults, such as a status `FAILED` or `PENDING` | This value can be the application's way to handle
        // the error
        // Reference exploration#a-call-that-has-failed-halfway: a message still waits for its consumer | The consumer
        // can do the rest of the work later
        // Reference exploration#a-call-that-has-failed-halfway: the test never reads the data that the call has left
        // behind, such as a row in an audit table | The application may leave this data on purpose. The testkit notices
        // if the test reads the data through a client, through the application, or with a method such as
        // `cluster.records(topic)`
        Optional<Difference> handling = items.stream()
                .filter(isNew.and(isOutside))
                .findFirst()
                .map(item -> surplus(item, before))
                .or(() -> own.waitingBeyond(after));
        return handling.<Extent>map(Extent.Handled::new)
                .or(() -> half(call, read, before, after).map(Extent.Half::new))
                .or(() -> half(call, items, before, after).map(Extent.Handled::new))
                .orElseGet(Extent.Unclear::new);
    }

    private Difference surplus(Item item, ValueCounts due) {
        return item.value().equals(ValueCounts.UNKNOWN)
                ? new Difference.Count(Difference.Harm.WRONG, item.place(), own.count(item), due.count(item))
                : new Difference.Copies(example(item).place(), example(item).value(), own.count(item), due.count(item));
    }

    private boolean isRead(Item item) {
        return readPlaces.contains(item.place());
    }

    private Optional<HalfOfCall> half(MadeCall call, List<Item> items, ValueCounts before, ValueCounts after) {
        return changed(items, before, own)
                .flatMap(done -> changed(items, own, after)
                        .map(missing ->
                                new HalfOfCall(call.name(), part(done, before, own), part(missing, own, after))));
    }

    /** {@return a value that two states do not have equally often} A new value says more than a removed value. */
    private static Optional<Item> changed(List<Item> items, ValueCounts earlier, ValueCounts later) {
        return items.stream()
                .filter(item -> earlier.count(item) != later.count(item))
                .min(Comparator.comparing(item -> later.count(item) < earlier.count(item)));
    }

    /** {@return a part of the work of a call, if possible a part that the test reads} */
    Optional<PartOfWork> workOf(MadeCall call) {
        List<Item> items = steadyItems(List.of(call), after(call), before(call));
        return changed(items.stream().filter(this::isRead).toList(), before(call), after(call))
                .or(() -> changed(items, before(call), after(call)))
                .map(item -> part(item, before(call), after(call)));
    }

    /**
     * Returns the missing work of a call, unless the state has a value or a waiting message with which the application can still do this work.
     *
     * @param undone later calls that have done nothing
     */
    Optional<SilentLoss> lossOf(MadeCall call, List<MadeCall> undone) {
        ValueCounts due = without(undone);
        List<Item> items = steadyItems(calls, after(call), before(call), due);
        // Reference exploration#a-call-whose-work-is-missing: The application has stored a value that it never stores
        // without faults, such as a status `PENDING`. This can be its way to handle the fault.
        boolean hasNewValue = items.stream()
                .anyMatch(item -> own.count(item) > 0
                        && calls.stream()
                                .allMatch(each ->
                                        before(each).count(item) + after(each).count(item) == 0)
                        && counts(asked.getFirst()).count(item) == 0);
        // Reference exploration#a-call-whose-work-is-missing: A message still waits for its consumer.
        boolean hasWaitingWork = own.waitingBeyond(due).isPresent()
                && own.waitingBeyond(counts(asked.getFirst())).isPresent();
        List<Item> work = items.stream()
                .filter(item -> before(call).count(item) != after(call).count(item))
                .toList();
        // The test itself can change a value after its last call.
        List<Item> missing = work.stream()
                .filter(item -> after(calls.getLast()).count(item)
                        == counts(asked.getFirst()).count(item))
                .filter(item -> Long.signum(due.count(item) - own.count(item))
                        == Long.signum(after(call).count(item) - before(call).count(item)))
                .toList();
        boolean isWhole = missing.size() == work.size();
        List<Item> read = missing.stream().filter(this::isRead).toList();
        return changed(read, own, due)
                .or(() -> changed(missing, own, due).filter(_ -> isWhole))
                .filter(_ -> !hasNewValue && !hasWaitingWork)
                .map(item -> new SilentLoss(call.name(), part(item, own, due), isWhole, !read.isEmpty()));
    }

    /** {@return whether the state is as after the last call} */
    boolean isAsAfterLastCall() {
        ValueCounts due = after(calls.getLast());
        return changed(steadyItems(List.of(), due), due, own).isEmpty();
    }

    private PartOfWork part(Item item, ValueCounts earlier, ValueCounts later) {
        Item real = example(item);
        return new PartOfWork(
                real.place(), real.value(), mask.varies(real.value()), later.count(item) > earlier.count(item));
    }

    /** {@return an item without its masks, from this run if it has such an item} */
    private Item example(Item item) {
        return places(examples())
                .filter(place -> place.getKey().renamed(mask).equals(item.place()))
                .flatMap(place ->
                        place.getValue().values().reversed().stream().map(value -> new Item(place.getKey(), value)))
                .filter(real -> mask.apply(real.value()).equals(item.value()))
                .findFirst()
                .orElse(new Item(item.place(), ValueCounts.UNKNOWN));
    }
}
