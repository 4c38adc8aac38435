package io.embeddedcluster.internal.kafka.metadata;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A registered broker, from its ephemeral znode {@code /brokers/ids/N}.
 *
 * @param nodeId the broker's node id
 * @param host the address for clients and other brokers
 * @param ports the port of each listener, in the order of the listeners; the key is the name of the listener
 * @param rack the broker's rack, or null
 * @param isShuttingDown whether the broker has begun a controlled shutdown; it is then neither elected nor added to an ISR
 * @param brokerEpoch the zxid that created the registration: higher for each new registration of the same broker
 * @param intactSince the broker epoch since which each shutdown of the broker was clean, so that its logs have lost no record; the current
 *     broker epoch if the last shutdown was not clean
 */
public record BrokerRegistration(
        int nodeId,
        String host,
        Map<String, Integer> ports,
        @Nullable String rack,
        boolean isShuttingDown,
        long brokerEpoch,
        long intactSince) {

    /** A zxid that is not known yet. */
    public static final long UNKNOWN = -1;

    /** Copies the ports. */
    public BrokerRegistration {
        ports = Collections.unmodifiableMap(new LinkedHashMap<>(ports));
    }

    /** Returns a registration of a broker that is not shutting down, without its epochs. */
    public static BrokerRegistration of(int nodeId, String host, Map<String, Integer> ports, @Nullable String rack) {
        return new BrokerRegistration(nodeId, host, ports, rack, false, UNKNOWN, UNKNOWN);
    }

    /** {@return the port of the first listener} */
    public int port() {
        return ports.values().iterator().next();
    }

    /** Returns the port of a listener. Only a broker of another cluster can lack the listener; then this is its first port. */
    public int portOf(String listener) {
        Integer port = ports.get(listener);
        return port == null ? port() : port;
    }

    /** Returns this registration with the mark of a controlled shutdown. */
    public BrokerRegistration shuttingDown() {
        return new BrokerRegistration(nodeId, host, ports, rack, true, brokerEpoch, intactSince);
    }

    /** Returns this registration with another {@link #intactSince()}. */
    public BrokerRegistration intactSince(long since) {
        return new BrokerRegistration(nodeId, host, ports, rack, isShuttingDown, brokerEpoch, since);
    }
}
