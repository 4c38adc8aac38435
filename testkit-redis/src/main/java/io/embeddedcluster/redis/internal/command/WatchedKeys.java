package io.embeddedcluster.redis.internal.command;

import io.embeddedcluster.redis.internal.data.Keyspace;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The keys that clients watch. If one of them changes, the next transaction of its client does not run. */
public final class WatchedKeys {

    private final List<Keyspace> databases;
    /** The keys of each client, and whether they existed when the client began to watch them. */
    private final Map<ClientState, Map<Place, Boolean>> watched = new LinkedHashMap<>();

    private final Set<ClientState> withChanges = new LinkedHashSet<>();

    /** @param databases of the server */
    public WatchedKeys(List<Keyspace> databases) {
        this.databases = databases;
    }

    public void watch(ClientState client, Bytes key) {
        Place place = new Place(client.database(), key);
        watched.computeIfAbsent(client, added -> new LinkedHashMap<>()).putIfAbsent(place, exists(place));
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
        watched.remove(client);
        withChanges.remove(client);
    }

    private boolean exists(Place place) {
        return databases.get(place.database).find(place.key).isPresent();
    }

    private record Place(int database, Bytes key) {}
}
