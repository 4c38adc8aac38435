package io.embeddedcluster.internal.edge;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Knows the client behind each open connection of a relay, because a server sees only the port of the relay. Threading: any thread. */
public final class RelayedPorts {

    private static final int MOST_RELAYS = 4;
    private static final Map<String, String> CLIENTS = new ConcurrentHashMap<>();

    private RelayedPorts() {}

    /** {@return a function that forgets the connection} */
    public static Runnable add(int portOfRelay, int portOfClient) {
        CLIENTS.put(Integer.toString(portOfRelay), Integer.toString(portOfClient));
        return () -> CLIENTS.remove(Integer.toString(portOfRelay), Integer.toString(portOfClient));
    }

    /** {@return the local port of the client whose connection arrives from this port} */
    public static String originOf(String port) {
        String origin = port;
        for (int count = 0; count < MOST_RELAYS; count++) {
            origin = CLIENTS.getOrDefault(origin, origin);
        }
        return origin;
    }
}
