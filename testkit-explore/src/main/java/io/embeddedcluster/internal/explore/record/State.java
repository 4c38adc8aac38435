package io.embeddedcluster.internal.explore.record;

import io.embeddedcluster.internal.catalog.Place;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The values in the topics, queues, keys, znodes, tables and lists of effects of one run.
 *
 * @param hasStores false if a server could not show its keys, znodes or tables
 */
public record State(Map<Place, Contents> places, boolean hasStores) implements Serializable {

    /** {@return an equal state that shares its unchanged places with an earlier state, so that both need less room} */
    public State sharingWith(State earlier) {
        Map<Place, Contents> shared = new TreeMap<>(places);
        shared.replaceAll((place, contents) -> Optional.ofNullable(earlier.places.get(place))
                .filter(contents::equals)
                .orElse(contents));
        return new State(shared, hasStores);
    }

    /**
     * The contents of one place. A topic or queue has all messages that it has ever got.
     *
     * @param values fewer than the count if they are not known
     * @param waitingCount the messages that no consumer has confirmed
     * @param expiredCount the messages that have outlived their time to live
     */
    public record Contents(long count, List<String> values, long waitingCount, long expiredCount)
            implements Serializable {

        /** The contents of a place that a state lacks. */
        public static final Contents NONE = of(List.of());

        /** {@return the contents of a place that has exactly these values, of which none waits} */
        public static Contents of(List<String> values) {
            return new Contents(values.size(), List.copyOf(values), 0, 0);
        }

        /** {@return whether each value is known} */
        public boolean hasValues() {
            return values.size() == count;
        }

        /** {@return the values of two places together} */
        public Contents plus(Contents other) {
            return new Contents(
                    count + other.count,
                    Stream.concat(values.stream(), other.values.stream()).toList(),
                    waitingCount + other.waitingCount,
                    expiredCount + other.expiredCount);
        }
    }
}
