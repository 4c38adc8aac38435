package io.embeddedcluster.rocketmq.internal.catalog;

import io.embeddedcluster.internal.host.Buffers;
import io.embeddedcluster.internal.host.live.TranslatedPort;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.FrameReader;
import io.embeddedcluster.rocketmq.internal.wire.Json;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Replaces the ports of brokers in the responses of a name server, on one connection. */
final class RouteTranslator implements TranslatedPort.Translator {

    private static final Pattern PORT = Pattern.compile("(?<=\"127\\.0\\.0\\.1:)\\d+(?=\")");

    private final Map<String, String> otherPorts;
    private final FrameReader reader = new FrameReader();

    /** Makes a translator that knows, for the port of each broker, the port that the client must use. */
    RouteTranslator(Map<String, String> otherPorts) {
        this.otherPorts = Map.copyOf(otherPorts);
    }

    @Override
    public List<ByteBuffer> fromClient(ByteBuffer bytes) {
        return List.of(bytes);
    }

    @Override
    public List<ByteBuffer> fromUpstream(ByteBuffer bytes) {
        List<ByteBuffer> pieces = new ArrayList<>();
        ByteBuffer rest = bytes.slice();
        for (Frame frame = reader.next(rest); frame != null; frame = reader.next(rest)) {
            String body = PORT.matcher(Json.text(frame.body()))
                    .replaceAll(port -> otherPorts.getOrDefault(port.group(), port.group()));
            pieces.add(Buffers.joined(
                    frame.withBody(StandardCharsets.UTF_8.encode(body)).encode()));
        }
        return pieces;
    }
}
