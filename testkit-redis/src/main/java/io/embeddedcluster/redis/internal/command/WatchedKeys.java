package io.embeddedcluster.redis.internal.command;

import io.embeddedcluster.redis.internal.data.Keyspace;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The keys that clients watch. If one of them changes, the next transaction of its client does not run. */
public final class WatchedKeys {

    private final List<Keyspace> databases;
    private final KeptNames names;
    /** The keys of each client, and whether they existed when the client began to watch them. */
    private final Map<ClientState, Map<Place, Boolean>> watched = new LinkedHashMap<>();

    private final Set<ClientState> withChanges = new LinkedHashSet<>();

    /** @param databases of the server */
    public WatchedKeys(List<Keyspace> databases, KeptNames names) {
        this.databases = databases;
        this.names = names;
    }

    /** Watches all keys, or throws a {@link CommandException} if the heap has no room for them. */
    public void watch(ClientState client, List<Bytes> keys) {
        Map<Place, Boolean> present = watched.getOrDefault(client, Map.of());
        names.requireRoom(keys.stream()
                .filter(key -> !present.containsKey(new Place(client.database(), key)))
                .toList());
        Map<Place, Boolean> places = watched.computeIfAbsent(client, added -> new LinkedHashMap<>());
        for (Bytes key : keys) {
            Place place = new Place(client.database(), key);
            if (places.putIfAbsent(place, exists(place)) == null) {
                names.add(key);
            }
        }
    }

    /** A key has changed, expired, or was deleted. */
    public void changed(int database, Bytes key) {
        if (watched.isEmpty()) {
            return;
        }
        Place place = new Place(database, key);
        watched.forEach((client, keys) -> {
            Boolean existed = keys.get(place);
            // A replica can hold a key whose time was already over at WATCH. Its deletion changes nothing.
            if (existed != null && (existed || exists(place))) {
                withChanges.add(client);
            }
        });
    }

    /** {@return whether a key of the client has changed or expired} */
    public boolean haveChanged(ClientState client) {
        boolean hasExpired = watched.getOrDefault(client, Map.of()).entrySet().stream()
                .anyMatch(watch -> watch.getValue() && !exists(watch.getKey()));
        return hasExpired || withChanges.contains(client);
    }

    /** The client watches no keys any more. */
    public void forget(ClientState client) {
        Map<Place, Boolean> places = watched.remove(client);
        if (places != null) {
            places.keySet().forEach(place -> names.remove(place.key));
        }
        withChanges.remove(client);
    }

    private boolean exists(Place place) {
        return databases.get(place.database).find(place.key).isPresent();
    }

    private record Place(int database, Bytes key) {}
}
