package io.embeddedcluster.redis.internal.command;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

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
    public Collection<ClientState> all() {
        return Collections.unmodifiableCollection(byId.values());
    }

    /** Closes some connections, and returns their number. The caller first gets its reply. */
    public int close(Predicate<ClientState> some, ClientState caller) {
        List<ClientState> closed = byId.values().stream().filter(some).toList();
        for (ClientState client : closed) {
            if (client.equals(caller)) {
                client.end();
            } else {
                client.connection().ifPresent(ClientState.Connection::close);
            }
        }
        return closed.size();
    }

    /** {@return the number of clients} */
    public int count() {
        return byId.size();
    }

    public Optional<ClientState> find(long id) {
        return Optional.ofNullable(byId.get(id));
    }
}
