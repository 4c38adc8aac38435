package io.embeddedcluster.redis.internal.command.stream;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.data.stream.StreamId;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Numbers;
import java.util.OptionalLong;

/**
 * The options of {@code XCLAIM}.
 *
 * @param deliveredMillis when the entries count as delivered, in milliseconds since 1970
 * @param deliveries how often the entries count as delivered; empty for once more than before
 * @param isForced whether the consumer also gets entries that no consumer has
 * @param isOnlyId whether the consumer gets only the ids
 * @param lastId the group has received the entries up to this id
 */
record ClaimOptions(
        long deliveredMillis, OptionalLong deliveries, boolean isForced, boolean isOnlyId, StreamId lastId) {

    /** {@return the options from this index on} */
    static ClaimOptions parse(Call call, int index) {
        long now = call.nowMillis();
        long delivered = now;
        long deliveries = -1;
        boolean isForced = false;
        boolean isOnlyId = false;
        StreamId lastId = StreamId.MIN;
        for (int at = index; at < call.count(); at++) {
            boolean hasValue = at + 1 < call.count();
            if (call.isWord(at, "force")) {
                isForced = true;
            } else if (call.isWord(at, "justid")) {
                isOnlyId = true;
            } else if (hasValue && call.isWord(at, "idle")) {
                delivered = now - whole(call, ++at, "IDLE option");
            } else if (hasValue && call.isWord(at, "time")) {
                delivered = whole(call, ++at, "TIME option");
            } else if (hasValue && call.isWord(at, "retrycount")) {
                deliveries = whole(call, ++at, "RETRYCOUNT option");
            } else if (hasValue && call.isWord(at, "lastid")) {
                lastId = StreamSyntax.id(call.argument(++at));
            } else {
                throw new CommandException("ERR Unrecognized XCLAIM option '" + call.argument(at) + "'");
            }
        }
        return new ClaimOptions(
                delivered < 0 || delivered > now ? now : delivered,
                deliveries < 0 ? OptionalLong.empty() : OptionalLong.of(deliveries),
                isForced,
                isOnlyId,
                lastId);
    }

    /** {@return an argument that must be an integer} */
    static long whole(Call call, int index, String name) {
        return Numbers.whole(call.argument(index))
                .orElseThrow(() -> new CommandException("ERR Invalid " + name + " argument for "
                        + (call.isWord(0, "xclaim") ? "XCLAIM" : "XAUTOCLAIM")));
    }
}
