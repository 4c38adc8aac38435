package io.embeddedcluster.internal.explore.record;

import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The values in the topics, queues, keys, znodes, tables and lists of effects of one run.
 *
 * @param places by a name such as {@code topic orders}
 * @param hasStores false if a server could not show its keys, znodes or tables
 */
public record State(Map<String, Place> places, boolean hasStores) implements Serializable {

    /** {@return an equal state that shares its unchanged places with an earlier state, so that both need less room} */
    public State sharingWith(State earlier) {
        Map<String, Place> shared = new TreeMap<>(places);
        shared.replaceAll((name, place) -> Optional.ofNullable(earlier.places.get(name))
                .filter(place::equals)
                .orElse(place));
        return new State(shared, hasStores);
    }

    /** The kinds of places. */
    public enum Kind {
        MESSAGES,
        EFFECTS,
        STORED
    }

    /**
     * One place. A topic or queue has all messages that it has ever got.
     *
     * @param values fewer than the count if they are not known
     * @param waitingCount the messages that no consumer has confirmed
     * @param expiredCount the messages that have outlived their time to live
     */
    public record Place(Kind kind, long count, List<String> values, long waitingCount, long expiredCount)
            implements Serializable {

        /** Makes a place in which no message has expired. */
        public Place(Kind kind, long count, List<String> values, long waitingCount) {
            this(kind, count, values, waitingCount, 0);
        }

        /** {@return a place of a store} */
        public static Place stored(List<String> values) {
            return new Place(Kind.STORED, values.size(), List.copyOf(values), 0);
        }

        /** {@return whether each value is known} */
        public boolean hasValues() {
            return values.size() == count;
        }

        /** {@return one place with the values of both places} */
        public Place plus(Place other) {
            return new Place(
                    kind,
                    count + other.count,
                    Stream.concat(values.stream(), other.values.stream()).toList(),
                    waitingCount + other.waitingCount,
                    expiredCount + other.expiredCount);
        }
    }
}
