package io.embeddedcluster.redis.internal.command.stream;

import io.embeddedcluster.redis.internal.data.stream.StreamId;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import java.util.OptionalLong;

/**
 * The id that {@code XADD} asks for.
 *
 * @param millis empty for {@code *}, which means the present time
 * @param sequence empty for {@code *} and {@code 5-*}, which mean the next free one
 */
record NewStreamId(OptionalLong millis, OptionalLong sequence) {

    /** The id for the present time. */
    static final NewStreamId NEXT = new NewStreamId(OptionalLong.empty(), OptionalLong.empty());

    static NewStreamId parse(Bytes argument) {
        String text = argument.text();
        if (text.equals("*")) {
            return NEXT;
        }
        boolean hasSequence = !text.endsWith("-*") || text.indexOf('-') < text.length() - 2;
        StreamId id = StreamId.parse(hasSequence ? text : text.substring(0, text.length() - 2), 0)
                .orElseThrow(StreamSyntax::invalidId);
        return new NewStreamId(
                OptionalLong.of(id.millis()), hasSequence ? OptionalLong.of(id.sequence()) : OptionalLong.empty());
    }

    void requireNotZero() {
        if (millis.equals(OptionalLong.of(0)) && sequence.equals(OptionalLong.of(0))) {
            throw new CommandException("ERR The ID specified in XADD must be greater than 0-0");
        }
    }

    /**
     * Returns the id of the new entry.
     *
     * @param last the highest id that the stream has had
     */
    StreamId after(StreamId last, long nowMillis) {
        StreamId next = last.next()
                .orElseThrow(() -> new CommandException(
                        "ERR The stream has exhausted the last possible ID, unable to add more items"));
        if (millis.isEmpty()) {
            // If the clock goes back, the ids still rise.
            return Long.compareUnsigned(nowMillis, last.millis()) > 0 ? new StreamId(nowMillis, 0) : next;
        }
        StreamId id = sequence.isEmpty() && next.millis() == millis.getAsLong()
                ? next
                : new StreamId(millis.getAsLong(), sequence.orElse(0));
        if (!id.isAfter(last)) {
            throw new CommandException(
                    "ERR The ID specified in XADD is equal or smaller than the target stream top item");
        }
        return id;
    }
}
