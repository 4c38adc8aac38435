package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.explore.record.State;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How often a state has each value.
 *
 * @param waitingCounts how many messages wait in each place
 */
record ValueCounts(Map<Item, Long> counts, Map<Place, Long> waitingCounts) {

    /** Stands for a value that the testkit does not know. */
    static final String UNKNOWN = "";

    /** One value of one place, without the words that differ between the runs. */
    record Item(Place place, String value) {}

    static ValueCounts of(State state, Mask mask) {
        ValueCounts all = new ValueCounts(new LinkedHashMap<>(), new HashMap<>());
        state.places().forEach((place, contents) -> {
            Place masked = place.renamed(mask);
            all.waitingCounts.merge(masked, contents.waitingCount(), Long::sum);
            if (contents.hasValues()) {
                contents.values()
                        .forEach(value -> all.counts.merge(new Item(masked, mask.apply(value)), 1L, Long::sum));
            } else {
                all.counts.merge(new Item(masked, UNKNOWN), contents.count(), Long::sum);
            }
        });
        return all;
    }

    static Stream<Item> items(Stream<ValueCounts> some) {
        return some.flatMap(each -> each.counts.keySet().stream()).distinct();
    }

    long count(Item item) {
        return counts.getOrDefault(item, 0L);
    }

    /** {@return these counts, with the change that leads from one state to another state} */
    ValueCounts changed(ValueCounts from, ValueCounts to) {
        Map<Item, Long> sums = new LinkedHashMap<>(counts);
        items(Stream.of(to, from)).forEach(item -> sums.merge(item, to.count(item) - from.count(item), Long::sum));
        return new ValueCounts(sums, waitingCounts);
    }

    /** {@return a place in which more messages wait than in another state} */
    Optional<Difference> waitingBeyond(ValueCounts usual) {
        return waitingCounts.entrySet().stream()
                .filter(place -> place.getValue() > usual.waitingCounts.getOrDefault(place.getKey(), 0L))
                .findFirst()
                .map(place -> new Difference.Waiting(place.getKey(), place.getValue()));
    }
}
