package io.embeddedcluster.internal.explore.run.store;

import java.io.Serializable;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The servers outside the test that its repeats may reach.
 *
 * @param names each as {@code host:port}, as {@code host:*} for each port of a host, or as {@code *} for each server
 */
public record NamedServers(List<String> names) implements Serializable {

    /** The name of the setting. */
    public static final String SETTING = "embeddedcluster.explore.outside";

    /** The beginning of the option that sets it. */
    public static final String OPTION = "-D" + SETTING + "=";

    /** The user has named no server. */
    public static final NamedServers NONE = new NamedServers(List.of());

    private static final String ANY = "*";
    private static final Pattern NAME = Pattern.compile("\\*|([\\w.-]+|\\[[\\w:.%]+]):(\\*|[1-9]\\d{0,4})");

    // Reference exploration#your-own-stores: `localhost:5432,api.sandbox.example:443` | these two servers
    // Reference exploration#your-own-stores: `docker:*` | each port of the host named `docker`. You need such an entry
    // if Docker runs your containers on another host, and you do not use [`testkit-drop-in`](../drop-in.md)
    // Reference exploration#your-own-stores: `*` | each server
    /**
     * Reads the value of the setting.
     *
     * @throws IllegalArgumentException if it has something else than names with commas between them
     */
    public static NamedServers parse(String text) {
        List<String> names = Stream.of(text.split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
        if (!names.stream().allMatch(NAME.asMatchPredicate())) {
            // The text can be a URL with a password.
            throw new IllegalArgumentException(
                    "outside: a name has the wrong form (expected: host:port, host:* or *, with commas between them, as in localhost:5432)");
        }
        return new NamedServers(names);
    }

    /** {@return whether the repeats may reach each server} */
    public boolean haveAll() {
        return names.contains(ANY);
    }

    /** A client can know only the IP address of its server, so this method may wait for the name service. */
    boolean have(InetSocketAddress server) {
        return haveAll() || names.stream().anyMatch(name -> fits(name, server));
    }

    private static boolean fits(String name, InetSocketAddress server) {
        String host = name.substring(0, name.lastIndexOf(':'));
        if (!name.endsWith(":" + ANY) && !name.endsWith(":" + server.getPort())) {
            return false;
        }
        try {
            return host.equalsIgnoreCase(server.getHostString())
                    || Stream.of(InetAddress.getAllByName(host)).anyMatch(named -> isSame(named, server.getAddress()));
        } catch (UnknownHostException namesNoServer) {
            return false;
        }
    }

    /** A client chooses between 127.0.0.1 and ::1 by itself. */
    private static boolean isSame(InetAddress one, InetAddress other) {
        return one.equals(other) || (one.isLoopbackAddress() && other.isLoopbackAddress());
    }

    /** {@return the value that names these servers, and further servers} */
    public String with(Collection<String> further) {
        return Stream.concat(names.stream(), further.stream()).distinct().collect(Collectors.joining(","));
    }
}
