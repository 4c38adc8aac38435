package io.embeddedcluster.internal.listener;

import io.embeddedcluster.internal.host.live.TranslatedPort;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Replaces the client ports in the znode {@code /zookeeper/config}, from which Curator learns its servers. The reply is small, so it arrives in one piece.
 *
 * @param ports the other port for each port of a server; all have five digits, so the lengths in a reply stay right
 */
public record EnsembleAddresses(Map<String, String> ports) implements TranslatedPort.Translator {

    private static final Pattern CLIENT_PORT = Pattern.compile("(:(?:participant|observer);[\\w.]+:)(\\d{5})(?!\\d)");

    @Override
    public List<ByteBuffer> fromClient(ByteBuffer bytes) {
        return List.of(bytes);
    }

    @Override
    public List<ByteBuffer> fromUpstream(ByteBuffer bytes) {
        return List.of(StandardCharsets.ISO_8859_1.encode(CLIENT_PORT
                .matcher(StandardCharsets.ISO_8859_1.decode(bytes.duplicate()))
                .replaceAll(found -> found.group(1) + ports.getOrDefault(found.group(2), found.group(2)))));
    }
}
