package io.embeddedcluster.redis.internal.real;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.live.ProgramPort;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the server that has opened a connection to another server, by the port that the caller announces.
 *
 * <p>Threading: the event loop of the cluster.
 */
record Callers(List<ServerPorts> servers) implements ProgramPort.Owners {

    /** Each message of the cluster bus begins with these letters, and has the port of its sender at a fixed place. */
    private static final String BUS = "RCmb";

    private static final int BUS_PORT_AT = 10;
    private static final Pattern PING = Pattern.compile("(?i)(\\*1\r\n\\$4\r\n)?PING\r\n");
    private static final Pattern REPLICA_PORT = Pattern.compile("listening-port(?:\\r\\n\\$\\d+\\r\\n| )(\\d+)\\r\\n");

    /** The id of a sentinel begins with its port. */
    private static final Pattern SENTINEL_PORT = Pattern.compile("sentinel-(\\d{8})-(?:cmd|pubsub)");

    /** {@return whether a connection with these first bytes belongs to the cluster bus} */
    static boolean isOfBus(ByteBuffer firstBytes) {
        return firstBytes.get(firstBytes.position()) == BUS.charAt(0);
    }

    /** A replica names its port only after its master has answered a ping. */
    @Override
    public Optional<ByteBuffer> answerToGreeting(ByteBuffer firstBytes) {
        return PING.matcher(text(firstBytes)).matches()
                ? Optional.of(StandardCharsets.US_ASCII.encode("+PONG\r\n"))
                : Optional.empty();
    }

    @Override
    public Optional<NodeName> of(ByteBuffer firstBytes) {
        String text = text(firstBytes);
        if (text.startsWith(BUS)) {
            return text.length() < BUS_PORT_AT + Short.BYTES
                    ? Optional.empty()
                    : Optional.of(
                            announcing(Short.toUnsignedInt(firstBytes.getShort(firstBytes.position() + BUS_PORT_AT))));
        }
        return REPLICA_PORT
                .matcher(text)
                .results()
                .findFirst()
                .or(() -> SENTINEL_PORT.matcher(text).results().findFirst())
                .map(port -> announcing(Integer.parseInt(port.group(1))));
    }

    private NodeName announcing(int port) {
        return servers.stream()
                .filter(server -> server.announced() == port)
                .findFirst()
                .map(ServerPorts::name)
                .orElseThrow(() -> new IllegalArgumentException("a server that announces the port " + port
                        + " has called (expected: a server of this cluster)"));
    }

    private static String text(ByteBuffer bytes) {
        return StandardCharsets.ISO_8859_1.decode(bytes.duplicate()).toString();
    }
}
