package io.embeddedcluster.redis.internal.slots;

/**
 * Where a node listens.
 *
 * @param host an IP address; empty if the node does not know its own address yet
 * @param port for clients
 * @param busPort for other nodes
 */
public record NodeAddress(String host, int port, int busPort) {

    /** Of a node at whose old address another node answers. */
    static final NodeAddress UNKNOWN = new NodeAddress("", 0, 0);

    NodeAddress withHost(String newHost) {
        return new NodeAddress(newHost, port, busPort);
    }

    /** {@return the address for clients, as {@code host:port}} */
    public String forClients() {
        return host + ":" + port;
    }

    /** {@return the address as {@code CLUSTER NODES} shows it} */
    @Override
    public String toString() {
        return forClients() + "@" + busPort;
    }
}
