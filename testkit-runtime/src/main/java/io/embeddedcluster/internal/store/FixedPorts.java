package io.embeddedcluster.internal.store;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The fixed ports of lasting containers. A worker starts the same containers, so this JVM lends it their ports. Threading: any thread but an event loop. */
public final class FixedPorts {
    private static final Set<Supplier<Runnable>> ALL = ConcurrentHashMap.newKeySet();

    private FixedPorts() {}

    /**
     * Adds a port.
     *
     * @param lending frees the port, and returns a function that takes it back
     * @return a function that forgets the port
     */
    public static Runnable add(Supplier<Runnable> lending) {
        ALL.add(lending);
        return () -> ALL.remove(lending);
    }

    /** Frees all ports, and returns the functions that take them back. */
    public static List<Runnable> lend() {
        return ALL.stream().map(Supplier::get).toList();
    }
}
