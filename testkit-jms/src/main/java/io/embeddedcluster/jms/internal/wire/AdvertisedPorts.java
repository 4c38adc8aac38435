package io.embeddedcluster.jms.internal.wire;

import io.embeddedcluster.internal.host.live.TranslatedPort.Translator;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the ports that Artemis names to a client: in the topology of CORE, and in the list for failovers of AMQP. So an instance of an application
 * reaches the other broker of a pair only on its own way. Threading: one thread.
 */
public final class AdvertisedPorts implements Translator {

    /** The versions of the topology, and the order to connect to another broker. */
    private static final Set<Integer> CORE_TYPES = Set.of(110, 114, 122, -17, -19);

    /** The name of the parameter, and its type: an int, or a short text with two bytes for each character. */
    private static final Pattern CORE_PORT =
            Pattern.compile("(\0{3}\4\0p\0o\0r\0t)(?:\1(.{4})|\3\0{3}.((?:\0\\d)+))", Pattern.DOTALL);

    /** The symbol, and the code of an int. */
    private static final Pattern AMQP_PORT = Pattern.compile("(\u00a3\4portq)(.{4})", Pattern.DOTALL);

    private final Map<String, String> ports;
    private final Frames greeting = new Frames(true);
    private final Frames replies = new Frames(false);
    private @Nullable Protocol protocol;
    private boolean isDone;

    /** @param ports for the port of each node, the port at which the instance reaches this node */
    public AdvertisedPorts(Map<String, String> ports) {
        this.ports = Map.copyOf(ports);
    }

    @Override
    public List<ByteBuffer> fromClient(ByteBuffer bytes) {
        if (protocol == null && !isDone) {
            greeting.add(bytes);
            if (greeting.waiting().remaining() >= Protocol.GREETING_BYTES) {
                Frames.read(() -> protocol = Protocol.of(greeting.takeAll()));
                isDone = !(protocol instanceof Core || protocol instanceof Amqp);
            }
        }
        return List.of(bytes);
    }

    @Override
    public List<ByteBuffer> fromUpstream(ByteBuffer bytes) {
        List<ByteBuffer> translated = new ArrayList<>();
        replies.add(bytes);
        isDone |= Frames.read(() -> translateFrames(translated)).isPresent();
        if (isDone || protocol == null) {
            translated.add(replies.takeAll());
        }
        return translated;
    }

    private void translateFrames(List<ByteBuffer> translated) {
        while (!isDone && protocol != null) {
            ByteBuffer frame = replies.peek(protocol);
            if (frame == null) {
                return;
            }
            translated.add(protocol instanceof Core ? ofCore(frame) : ofAmqp(frame));
            replies.take(frame.capacity());
        }
    }

    private ByteBuffer ofCore(ByteBuffer frame) {
        if (!CORE_TYPES.contains(new CorePacket(frame.slice()).type)) {
            return frame;
        }
        ByteBuffer changed = replace(
                frame,
                CORE_PORT,
                port -> port.group(2) != null ? "\1" + asInt(port.group(2)) : "\3" + asText(port.group(3)));
        return changed.putInt(0, changed.remaining() - Integer.BYTES);
    }

    private ByteBuffer ofAmqp(ByteBuffer frame) {
        isDone = Amqp.step(frame.slice()).descriptor() == Amqp.OPEN;
        return isDone ? replace(frame, AMQP_PORT, port -> asInt(port.group(2))) : frame;
    }

    /** Works on a text that has one character for each byte. */
    private static ByteBuffer replace(ByteBuffer frame, Pattern pattern, Function<MatchResult, String> value) {
        String changed = pattern.matcher(StandardCharsets.ISO_8859_1.decode(frame.slice()))
                .replaceAll(port -> Matcher.quoteReplacement(port.group(1) + value.apply(port)));
        return StandardCharsets.ISO_8859_1.encode(changed);
    }

    private String asInt(String bytes) {
        String port = String.valueOf(StandardCharsets.ISO_8859_1.encode(bytes).getInt());
        return bytesOf(Integer.parseInt(ports.getOrDefault(port, port)));
    }

    private String asText(String bytes) {
        String port = bytes.replace("\0", "");
        String other = ports.getOrDefault(port, port);
        return bytesOf(other.length()) + other.replaceAll("\\d", "\0$0");
    }

    private static String bytesOf(int number) {
        return new String(ByteBuffer.allocate(Integer.BYTES).putInt(number).array(), StandardCharsets.ISO_8859_1);
    }
}
