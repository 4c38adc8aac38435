package io.embeddedcluster.redis.internal.command;

import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The clients that are connected to a server. */
public final class Clients {

    private final Map<Long, ClientState> byId = new TreeMap<>();

    /** A client has connected. */
    public void add(ClientState client) {
        byId.put(client.id(), client);
    }

    /** The connection of a client has ended. */
    public void remove(ClientState client) {
        byId.remove(client.id());
    }

    /** {@return all clients, the oldest connection first} */
    /** {@return all clients} */
    public Collection<ClientState> all() {
        return Collections.unmodifiableCollection(byId.values());
    }

    /** {@return the number of clients} */
    public int count() {
        return byId.size();
    }

    public Optional<ClientState> find(long id) {
        return Optional.ofNullable(byId.get(id));
    }
}
