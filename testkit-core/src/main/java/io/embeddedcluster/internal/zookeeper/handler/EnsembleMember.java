package io.embeddedcluster.internal.zookeeper.handler;

import io.embeddedcluster.internal.config.Limit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One server of an ensemble: a line of ZooKeeper's dynamic configuration.
 *
 * <pre>{@code
 * server.<id>=<host>:<peer port>:<election port>[:<role>][;[<client host>:]<client port>]
 * }</pre>
 *
 * <p>Not modelled: several addresses of one server, TLS ports of its own, IPv6.
 *
 * @param id the id of the server, 1 to 254
 * @param host address for other servers
 * @param peerPort the port for other servers, which clients can see; the server does not listen there, because servers talk over links
 * @param electionPort the port for elections, which has no effect, like {@code peerPort}
 * @param isObserver whether it has no vote
 * @param clientAddress the address for clients, as {@code host:port}; null if the line has none
 * @spec https://zookeeper.apache.org/doc/r3.9.4/zookeeperReconfig.html#sc_reconfig_clientport Specifying the client port
 */
public record EnsembleMember(
        int id,
        String host,
        int peerPort,
        int electionPort,
        boolean isObserver,
        @Nullable String clientAddress) {

    /** The id of a ZooKeeper server. A {@code reconfig} with a higher id gets {@code BAD_ARGUMENTS}. */
    @Limit("ZooKeeper")
    private static final int MAX_ID = 254;

    private static final int MAX_PORT = 0xffff;
    private static final int FIRST_PEER_PORT = 2888;
    private static final int FIRST_ELECTION_PORT = 3888;
    private static final String LOOPBACK = "127.0.0.1";
    private static final String ANY_HOST = "0.0.0.0";

    /** Checks the id. */
    public EnsembleMember {
        checkId(id);
    }

    private static void checkId(long id) {
        if (id < 1 || id > MAX_ID) {
            throw new BeyondLimitsException("server " + id + " (expected: a number from 1 to " + MAX_ID + ")");
        }
    }

    /**
     * Reads the id of a server.
     *
     * @throws NumberFormatException if it is not a number
     * @throws BeyondLimitsException if servers here cannot have this id
     */
    static int parseId(String text) {
        long id = Long.parseLong(text);
        checkId(id);
        return Math.toIntExact(id);
    }

    /** {@return a server on this machine, with a peer port and an election port that no other server has} */
    public static EnsembleMember local(int id, boolean isObserver, @Nullable String clientAddress) {
        return new EnsembleMember(
                id, LOOPBACK, FIRST_PEER_PORT + id, FIRST_ELECTION_PORT + id, isObserver, clientAddress);
    }

    /**
     * Reads the part of the line after the equals sign.
     *
     * @throws NumberFormatException if a port is outside of the valid range
     * @throws BeyondLimitsException if it has an IPv6 address
     * @throws IllegalArgumentException if it is invalid in another way
     */
    static EnsembleMember parse(int id, String text) {
        if (text.startsWith("[")) {
            throw new BeyondLimitsException(
                    "server address " + text + " (expected: a host name or an address of IPv4)");
        }
        // As in ZooKeeper, empty parts at the end are ignored.
        List<String> parts = List.of(text.split(";", 0));
        List<String> server = parts.isEmpty() ? List.of() : List.of(parts.get(0).split(":", 0));
        if (parts.size() > 2
                || server.size() < 3
                || server.size() > 4
                || server.get(0).isBlank()) {
            throw new IllegalArgumentException("server address " + text);
        }
        // Reference zookeeper#reconfiguration: Our servers need no ports to talk to each other. A `reconfig` may name
        // other quorum and election ports, but they have no effect.
        int peerPort = port(server.get(1));
        int electionPort = port(server.get(2));
        if (peerPort == electionPort) {
            throw new IllegalArgumentException("peer port and election port are the same in " + text);
        }
        boolean isObserver = server.size() == 4 && isObserver(server.get(3));
        String client = parts.size() == 2 ? clientAddress(parts.get(1)) : null;
        return new EnsembleMember(id, server.get(0), peerPort, electionPort, isObserver, client);
    }

    /** As in ZooKeeper, text that is not a number and a number that is not a valid port give different errors. */
    private static int port(String text) {
        int port;
        try {
            port = Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("port " + text, e);
        }
        if (port < 0 || port > MAX_PORT) {
            throw new NumberFormatException("port " + text + " (expected: at most " + MAX_PORT + ")");
        }
        return port;
    }

    private static boolean isObserver(String role) {
        return switch (role.trim().toLowerCase(Locale.ROOT)) {
            case "observer" -> true;
            case "participant" -> false;
            default -> throw new IllegalArgumentException("role " + role);
        };
    }

    private static String clientAddress(String text) {
        int colon = text.lastIndexOf(':');
        String host = colon < 0 ? ANY_HOST : text.substring(0, colon);
        if (host.isBlank() || host.indexOf(':') >= 0) {
            throw new IllegalArgumentException("client address " + text);
        }
        return host + ":" + port(text.substring(colon + 1));
    }

    /** {@return whether the client port differs from that of {@code other}, an earlier version of this line} */
    boolean hasOtherClientPort(EnsembleMember other) {
        return other.clientAddress != null
                && (clientAddress == null || !portOf(clientAddress).equals(portOf(other.clientAddress)));
    }

    private static String portOf(String address) {
        return address.substring(address.lastIndexOf(':'));
    }

    /**
     * Returns whether both servers have the same address. As in ZooKeeper, loopback and wildcard addresses are ignored, and
     * names are compared as text.
     */
    boolean conflictsWith(EnsembleMember other) {
        List<String> others = other.addresses();
        return addresses().stream().anyMatch(others::contains);
    }

    private List<String> addresses() {
        List<String> all = new ArrayList<>(List.of(host + ":" + peerPort, host + ":" + electionPort));
        if (clientAddress != null) {
            all.add(clientAddress);
        }
        all.removeIf(each -> each.startsWith("127.") || each.startsWith("localhost:") || each.startsWith(ANY_HOST));
        return all;
    }

    /** {@return the whole line} */
    @Override
    public String toString() {
        return "server." + id + "=" + host + ":" + peerPort + ":" + electionPort
                + (isObserver ? ":observer" : ":participant")
                + (clientAddress == null ? "" : ";" + clientAddress);
    }
}
