package io.embeddedcluster.redis.internal.real;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces the ports that the servers announce to one another by the ports for clients, and back. */
record PortTranslation(List<ServerPorts> servers) {

    /** The places at which errors, sentinels and the replies of {@code CLUSTER}, {@code INFO} and {@code ROLE} name a port. */
    private static final Pattern PORT = Pattern.compile(
            "(127\\.0\\.0\\.1(?:[: ]|\\r\\n:|\\r\\n\\$5\\r\\n)|port(?:[:=]|\\r\\n\\$5\\r\\n|\\r\\n:))(\\d{5})(?!\\d)");

    /** All these ports have five digits, so the lengths in a reply stay right. */
    ByteBuffer forClient(ByteBuffer reply) {
        return StandardCharsets.ISO_8859_1.encode(
                forClient(StandardCharsets.ISO_8859_1.decode(reply.duplicate()).toString()));
    }

    String forClient(String text) {
        return replace(text, port -> translate(port, ServerPorts::announced, ServerPorts::node));
    }

    /** {@return a reply with other ports} */
    static String replace(String reply, UnaryOperator<String> other) {
        return PORT.matcher(reply)
                .replaceAll(found -> Matcher.quoteReplacement(found.group(1) + other.apply(found.group(2))));
    }

    /** {@return the port at which a server must replicate the server that clients know by this port} */
    String forServer(String port) {
        return translate(port, ServerPorts::node, ServerPorts::announced);
    }

    private String translate(String port, ToIntFunction<ServerPorts> from, ToIntFunction<ServerPorts> to) {
        return servers.stream()
                .filter(server -> port.equals(Integer.toString(from.applyAsInt(server))))
                .findFirst()
                .map(server -> Integer.toString(to.applyAsInt(server)))
                .orElse(port);
    }
}
