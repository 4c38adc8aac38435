package io.embeddedcluster.redis.internal.wire;

import io.embeddedcluster.internal.engine.process.Frames;
import io.embeddedcluster.internal.host.HeapShare;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Cuts the bytes of a Redis server into replies, in RESP2 or RESP3. Threading: one thread. */
public final class ReplyFrames implements Frames {

    private static final long MOST_BYTES = HeapShare.limit(1 << 30);

    /** The bytes from the beginning of the next reply, up to the limit. */
    private ByteBuffer bytes = ByteBuffer.allocate(0);

    /** How far the next reply is read, and how many values it still lacks. */
    private int readBytes;

    private long missingCount = 1;

    private final UnaryOperator<ByteBuffer> translation;

    /** Leaves the replies as they are. */
    public ReplyFrames() {
        this(UnaryOperator.identity());
    }

    /** @param translation changes each reply */
    public ReplyFrames(UnaryOperator<ByteBuffer> translation) {
        this.translation = translation;
    }

    @Override
    public void add(ByteBuffer more) {
        if (bytes.capacity() - bytes.limit() < more.remaining()) {
            bytes = ByteBuffer.allocate(Math.max(2 * bytes.remaining(), bytes.remaining() + more.remaining()))
                    .put(bytes)
                    .flip();
        }
        int end = bytes.limit();
        bytes.limit(end + more.remaining()).put(end, more, more.position(), more.remaining());
    }

    @Override
    public Optional<ByteBuffer> next() {
        while (missingCount > 0) {
            if (!readValue()) {
                return Optional.empty();
            }
        }
        ByteBuffer frame = bytes.slice(bytes.position(), readBytes);
        bytes.position(bytes.position() + readBytes);
        readBytes = 0;
        missingCount = 1;
        return Optional.of(translation.apply(frame));
    }

    /** {@return whether the next value, or the header of the next collection, has arrived} */
    private boolean readValue() {
        int begin = bytes.position() + readBytes;
        int lineEnd = lineEnd(bytes, begin);
        if (lineEnd < 0) {
            return false;
        }
        char type = (char) bytes.get(begin);
        long count = "$!=*~>%|".indexOf(type) < 0 ? -1 : Long.parseLong(text(bytes, begin + 1, lineEnd - 2));
        long end = lineEnd + ("$!=".indexOf(type) >= 0 && count >= 0 ? count + 2 : 0);
        if (end > bytes.limit()) {
            return false;
        }
        readBytes = (int) end - bytes.position();
        missingCount += switch (type) {
            case '*', '~', '>' -> Math.max(0, count) - 1;
            case '%' -> 2 * count - 1;
            case '|' -> 2 * count; // attributes, which a value follows
            default -> -1;
        };
        return true;
    }

    @Override
    public boolean isFull() {
        return bytes.remaining() > MOST_BYTES;
    }

    /** {@return the texts of the elements of a short array or push, as far as they are simple; an empty text stands for each other element} */
    public static List<String> words(ByteBuffer frame) {
        int at = lineEnd(frame, frame.position());
        byte type = frame.get(frame.position());
        int count = type == '*' || type == '>' ? Integer.parseInt(text(frame, frame.position() + 1, at - 2)) : 0;
        List<String> words = new ArrayList<>();
        while (count <= 4 && words.size() < count) {
            int lineEnd = lineEnd(frame, at);
            int length = frame.get(at) == '$' ? Integer.parseInt(text(frame, at + 1, lineEnd - 2)) : -1;
            // The last element is the payload.
            words.add(length < 0 || words.size() == count - 1 ? "" : text(frame, lineEnd, lineEnd + length));
            at = length < 0 ? at : lineEnd + length + 2;
        }
        return words;
    }

    /** Reads one whole reply in RESP2, and moves the position of the buffer behind it. */
    public static Reply parse(ByteBuffer frame) {
        byte type = frame.get();
        int lineEnd = lineEnd(frame, frame.position());
        String line = text(frame, frame.position(), lineEnd - 2);
        frame.position(lineEnd);
        return switch (type) {
            case '+' -> new Reply.Status(line);
            case '-' -> Reply.error(line);
            case ':' -> Reply.of(Long.parseLong(line));
            case '$' -> line.equals("-1") ? Reply.NULL : bulk(frame, Integer.parseInt(line));
            default ->
                Reply.of(IntStream.range(0, Integer.parseInt(line))
                        .mapToObj(index -> parse(frame))
                        .toList());
        };
    }

    private static Reply bulk(ByteBuffer frame, int length) {
        byte[] content = new byte[length];
        frame.get(content).position(frame.position() + 2);
        return Reply.of(Bytes.wrap(content));
    }

    /** {@return the index after the next line feed; -1 if there is none} */
    private static int lineEnd(ByteBuffer bytes, int from) {
        for (int i = from; i < bytes.limit(); i++) {
            if (bytes.get(i) == '\n') {
                return i + 1;
            }
        }
        return -1;
    }

    private static String text(ByteBuffer bytes, int from, int to) {
        return StandardCharsets.UTF_8.decode(bytes.slice(from, to - from)).toString();
    }
}
