package io.embeddedcluster.redis.internal.real;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Replaces the ports that the servers name by the ports for some clients, and back.
 *
 * @param ofClients for each port that a server names, the port of the clients
 */
record PortTranslation(Map<String, String> ofClients) {

    /** The places at which errors, sentinels and the replies of {@code CLUSTER}, {@code INFO} and {@code ROLE} name a port. */
    private static final Pattern PORT = Pattern.compile(
            "((?:127\\.0\\.0\\.1|localhost)(?:[: ]|\\r\\n:|\\r\\n\\$5\\r\\n)|port(?:[:=]|\\r\\n\\$5\\r\\n|\\r\\n:))(\\d{5})(?!\\d)");

    /** {@return the translation of the ports that real servers announce to one another} */
    static PortTranslation of(List<ServerPorts> servers) {
        return new PortTranslation(servers.stream()
                .collect(Collectors.toMap(
                        server -> Integer.toString(server.announced()), server -> Integer.toString(server.node()))));
    }

    /** All these ports have five digits, so the lengths in a reply stay right. */
    ByteBuffer forClient(ByteBuffer reply) {
        return StandardCharsets.ISO_8859_1.encode(
                forClient(StandardCharsets.ISO_8859_1.decode(reply.duplicate()).toString()));
    }

    String forClient(String text) {
        return PORT.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) + ofClients.getOrDefault(found.group(2), found.group(2))));
    }

    /** {@return the port at which a server must replicate the server that clients know by this port} */
    String forServer(String port) {
        return ofClients.entrySet().stream()
                .filter(ports -> ports.getValue().equals(port))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(port);
    }
}
