package io.embeddedcluster.zeromq.internal.message;

import io.embeddedcluster.internal.history.RecordText;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One whole message that has reached the link.
 *
 * @param number counts the messages of one direction of one connection, from 1
 * @param frames the contents, without the envelope of a REQ or REP socket; not empty
 * @param bytes all frames with their headers
 * @param micros when the message reached the link
 */
public record LinkMessage(Route route, long number, List<ByteBuffer> frames, List<ByteBuffer> bytes, long micros) {
    private static final int SHOWN_FRAMES = 4;

    /**
     * One direction of one connection.
     *
     * @param peer the side that connects
     * @param receiver the address of the side that gets the messages
     */
    public record Route(String peer, boolean isToBinder, String senderType, String receiverType, String receiver) {}

    /** {@return the bytes for one transfer} */
    public ByteBuffer[] copyOfBytes() {
        return bytes.stream().map(ByteBuffer::duplicate).toArray(ByteBuffer[]::new);
    }

    /** {@return whether the first frame begins with these bytes} */
    public boolean hasTopic(ByteBuffer prefix) {
        ByteBuffer first = frames.get(0);
        return first.remaining() >= prefix.remaining()
                && first.slice(0, prefix.remaining()).equals(prefix);
    }

    Map<String, String> fields() {
        Map<String, String> fields = new LinkedHashMap<>();
        frames.forEach(frame -> fields.put("frame" + (fields.size() + 1), RecordText.whole(frame)));
        return fields;
    }

    /** {@return the contents in short, with a bar between two frames} */
    String text() {
        return RecordText.quoted(frames.stream()
                .limit(SHOWN_FRAMES)
                .map(RecordText::of)
                .collect(Collectors.joining("|", "", frames.size() > SHOWN_FRAMES ? "|…" : "")));
    }
}
