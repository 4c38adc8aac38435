package io.embeddedcluster.rocketmq.internal.peer;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** One message between two nodes. Its kind says what the number and the body mean. */
public record Frame(Kind kind, long number, ByteBuffer body) {

    /** {@return a frame without a body} */
    public static Frame of(Kind kind, long number) {
        return new Frame(kind, number, ByteBuffer.allocate(0));
    }

    /** {@return a frame with a text as its body} */
    public static Frame of(Kind kind, long number, String text) {
        return new Frame(kind, number, StandardCharsets.UTF_8.encode(text));
    }

    /** {@return the body as a text} */
    public String text() {
        return StandardCharsets.UTF_8.decode(body.duplicate()).toString();
    }

    /** The messages between nodes. */
    public enum Kind {
        /** From a broker to each controller: its heartbeat. */
        HEARTBEAT,
        /** From a controller to a broker: the state of its group, or no text if this controller does not lead. */
        GROUP,
        /** From a slave: the epoch of the master that it wants to follow. */
        FOLLOW,
        /** From a master: the end of its log, and its epochs. */
        EPOCHS,
        /** From a slave: the end of its log. */
        ACK,
        /** From a master: its confirm offset, and the next records, if it has some. */
        RECORDS,
        /** From a master: the index of a part of its metadata, and the snapshot of this part. */
        METADATA
    }
}
