package io.embeddedcluster.zeromq.internal.engine;

import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.host.live.Relay;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The link that a test asks for.
 *
 * @param boundEndpoint of the socket that binds; empty for a free endpoint
 * @param port of the link; 0 for any free port
 */
public record LinkPlan(String name, String boundEndpoint, int port) {
    // Reference zeromq#differences-from-a-direct-connection: The testkit's proxy carries only `tcp://`, and listens on
    // 127.0.0.1.
    private static final Pattern TCP = Pattern.compile("tcp://([^;/\\s]+):([1-9]\\d{0,4})");

    public LinkPlan {
        JoinedWorld.requireWord("link", name, "feed");
        if (port < 0 || port > 65_535) {
            throw new IllegalArgumentException("port: " + port + " (expected: 0 to 65535)");
        }
    }

    /** {@return the address of the socket that binds, with an IP address as its host} A socket that binds all interfaces also has the loopback address. */
    static InetSocketAddress resolve(String endpoint) {
        Matcher parts = TCP.matcher(endpoint);
        if (!parts.matches() || Integer.parseInt(parts.group(2)) > 65_535) {
            throw new IllegalArgumentException("endpoint: \"" + endpoint
                    + "\" (expected: tcp://host:port with the number of the port, as in tcp://127.0.0.1:5555)");
        }
        boolean isAnyInterface = Set.of("*", "0.0.0.0").contains(parts.group(1));
        return Relay.resolveUpstream(
                Relay.resolve((isAnyInterface ? LiveNodes.ADDRESS : parts.group(1)) + ":" + parts.group(2)));
    }
}
