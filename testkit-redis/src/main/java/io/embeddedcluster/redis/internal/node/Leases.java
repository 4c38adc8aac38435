package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.redis.internal.data.Keyspace;
import io.embeddedcluster.redis.internal.effect.Effect;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Remembers which client has last changed each key, so that the short-lived keys of a client can expire when the client is gone for long. */
final class Leases {

    /** A long absence of a client outlasts keys with this lifetime, such as locks. */
    private static final Duration LONGEST = Duration.ofMinutes(1);

    /**
     * The number of recently changed keys for which a server remembers which client has written them. When a fault
     * pauses or kills a client, the testkit lets the locks of this client expire at once. A lock in a key that the
     * server no longer remembers does not expire early.
     */
    @Limit("Redis")
    private static final int MOST_KEYS = 10_000;

    private record Place(int database, Bytes key) {}

    private final Map<Place, String> writers = new LinkedHashMap<>();
    private String client = "";

    /** Names the client of the next changes, by its address; an empty text stops the remembering. */
    void changesBy(String address) {
        client = address;
    }

    void changed(int database, Bytes key) {
        if (!client.isEmpty()) {
            Place place = new Place(database, key);
            writers.remove(place);
            writers.put(place, client);
            if (writers.size() > MOST_KEYS) {
                writers.remove(writers.keySet().iterator().next());
            }
        }
    }

    /** {@return the commands that let the short-lived keys of some clients expire now} */
    List<Effect> ending(List<Keyspace> databases, Predicate<String> clients) {
        return writers.entrySet().stream()
                .filter(writer -> clients.test(writer.getValue()))
                .map(Map.Entry::getKey)
                .filter(place -> {
                    Keyspace keys = databases.get(place.database());
                    return keys.expiry(place.key()).stream()
                            .anyMatch(millis -> millis - keys.nowMillis() <= LONGEST.toMillis());
                })
                .map(place -> new Effect(place.database(), List.of(Bytes.of("PEXPIRE"), place.key(), Bytes.of(1))))
                .toList();
    }
}
