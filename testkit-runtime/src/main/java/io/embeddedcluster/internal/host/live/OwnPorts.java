package io.embeddedcluster.internal.host.live;

import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The ports of this machine behind which this JVM has a node, a relay or a server of its own. Threading: any thread. */
public final class OwnPorts {

    private static final Map<Object, Integer> BY_HOLDER = new ConcurrentHashMap<>();
    private static final Set<InetSocketAddress> CONTAINERS = ConcurrentHashMap.newKeySet();
    private static final Set<InetSocketAddress> OF_ALL_CONTAINERS = ConcurrentHashMap.newKeySet();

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

    /** As {@link #add}, for a container of this JVM, which can run on another host. */
    public static Runnable addContainer(InetSocketAddress server) {
        if (server.getAddress().isLoopbackAddress()) {
            return add(server.getPort());
        }
        CONTAINERS.add(server);
        return () -> CONTAINERS.remove(server);
    }

    /**
     * Notes a port of any container that a test has asked for. Other JVMs can use the same container.
     *
     * @return a function that forgets the port
     */
    public static Runnable addAnyContainer(InetSocketAddress server) {
        OF_ALL_CONTAINERS.add(server);
        return () -> OF_ALL_CONTAINERS.remove(server);
    }

    /** {@return whether {@link #addAnyContainer} has noted this server} */
    public static boolean haveContainer(InetSocketAddress server) {
        return OF_ALL_CONTAINERS.contains(server);
    }

    /** {@return whether a server belongs to this JVM at this moment} */
    public static boolean own(InetSocketAddress server) {
        return (server.getAddress().isLoopbackAddress() && have(server.getPort())) || CONTAINERS.contains(server);
    }
}
