package io.embeddedcluster.redis.internal.real;

import io.embeddedcluster.internal.engine.process.Frames;
import io.embeddedcluster.internal.host.live.TranslatedPort;
import io.embeddedcluster.redis.internal.wire.ReplyFrames;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Replaces the ports of the servers in the replies on one connection by the ports of one instance of an application. Threading: one thread. */
public final class InstancePorts implements TranslatedPort.Translator {

    private final Map<String, String> ports;
    private final Frames replies = new ReplyFrames();

    /** @param ports for the port of each server, the port of the instance */
    public InstancePorts(Map<String, String> ports) {
        this.ports = ports;
    }

    @Override
    public List<ByteBuffer> fromClient(ByteBuffer bytes) {
        return List.of(bytes);
    }

    @Override
    public List<ByteBuffer> fromUpstream(ByteBuffer bytes) {
        replies.add(bytes);
        return Stream.generate(replies::next)
                .takeWhile(Optional::isPresent)
                .flatMap(Optional::stream)
                .map(reply -> StandardCharsets.ISO_8859_1.encode(PortTranslation.replace(
                        StandardCharsets.ISO_8859_1.decode(reply).toString(), port -> ports.getOrDefault(port, port))))
                .toList();
    }
}
