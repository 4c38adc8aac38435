package io.embeddedcluster.internal.catalog;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.history.RecordText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Collects the answer to {@link ServerData#values}, and limits its size. Threading: one thread at a time. */
public final class StoredValues {

    /**
     * The number of Redis keys, znodes or tables whose contents an exploration compares between the runs with and
     * without a fault. If a server has more, the exploration does not compare its data. The same limit applies to the
     * values in one key or table. If a topic, queue or list has more entries, the exploration compares only its length.
     */
    @Limit("Explorations")
    public static final int MAX_COUNT = 1_000;

    private static final List<String> TOO_MANY = List.of("more than 1,000 values");

    private final Map<Place, List<String>> places = new TreeMap<>();

    /** Adds values to a place. A long value is cut, and gets a digest. */
    public void add(Place place, Stream<String> values) {
        if (!hasTooManyPlaces()) {
            List<String> known = places.computeIfAbsent(place, first -> new ArrayList<>());
            values.limit(MAX_COUNT + 1L - known.size()).map(RecordText::of).forEach(known::add);
        }
    }

    /** {@return whether a reader can stop} */
    public boolean hasTooManyPlaces() {
        return places.size() > MAX_COUNT;
    }

    /** {@return the sorted values of each place; empty if there are too many places} */
    public Optional<Map<Place, List<String>>> result() {
        if (hasTooManyPlaces()) {
            return Optional.empty();
        }
        Map<Place, List<String>> all = new TreeMap<>(places);
        all.replaceAll((place, values) ->
                values.size() > MAX_COUNT ? TOO_MANY : values.stream().sorted().toList());
        return Optional.of(all);
    }
}
