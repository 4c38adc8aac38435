package io.embeddedcluster.internal.host.live;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The ports of this machine behind which this JVM has a node, a relay or a server of its own. Threading: any thread. */
public final class OwnPorts {

    private static final Map<Object, Integer> BY_HOLDER = new ConcurrentHashMap<>();

    private OwnPorts() {}

    /** {@return a function that forgets the port} */
    public static Runnable add(int port) {
        Object holder = new Object();
        BY_HOLDER.put(holder, port);
        return () -> BY_HOLDER.remove(holder);
    }

    /** {@return whether the port is one of these ports at this moment} */
    public static boolean have(int port) {
        return BY_HOLDER.containsValue(port);
    }
}
