package io.embeddedcluster.redis.internal.command.stream;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.data.stream.StreamId;
import io.embeddedcluster.redis.internal.data.stream.StreamTrim;
import io.embeddedcluster.redis.internal.wire.CommandException;
import java.util.Optional;

/** Reads the options of {@code XADD} and {@code XTRIM} that remove old entries. */
final class StreamTrimOptions {

    /** Without a {@code LIMIT}, {@code ~} removes the entries of so many blocks at most. */
    private static final long DEFAULT_BLOCKS = 100;

    private static final long NO_LIMIT = -1;

    private final Call call;
    private long maxLength = Long.MAX_VALUE;
    private StreamId minId = StreamId.MIN;
    private boolean isGiven;
    private boolean isApproximate;
    private long limit = NO_LIMIT;

    StreamTrimOptions(Call call) {
        this.call = call;
    }

    /** Reads all options from this index on, and returns the index of the first other argument. */
    int readFrom(int index) {
        int at = index;
        while (at + 1 < call.count()) {
            if (call.isWord(at, "limit")) {
                limit = notNegative(at + 1, "LIMIT");
                at += 2;
            } else if (call.isWord(at, "maxlen")) {
                int value = valueAfter(at);
                maxLength = notNegative(value, "MAXLEN");
                at = value + 1;
            } else if (call.isWord(at, "minid")) {
                int value = valueAfter(at);
                minId = StreamSyntax.id(call.argument(value));
                at = value + 1;
            } else {
                break;
            }
        }
        return at;
    }

    private int valueAfter(int option) {
        if (isGiven) {
            throw new CommandException(
                    "ERR syntax error, MAXLEN and MINID options at the same time are not compatible");
        }
        isGiven = true;
        int next = option + 1;
        isApproximate = next + 1 < call.count() && call.isWord(next, "~");
        return isApproximate || (next + 1 < call.count() && call.isWord(next, "=")) ? next + 1 : next;
    }

    private long notNegative(int index, String option) {
        long number = call.whole(index);
        if (number < 0) {
            throw new CommandException("ERR The " + option + " argument must be >= 0.");
        }
        return number;
    }

    /** {@return which entries to remove; empty if {@code XADD} has no option for it} */
    Optional<StreamTrim> result() {
        if (!isGiven && limit > 0) {
            throw new CommandException("ERR syntax error, LIMIT cannot be used without specifying a trimming strategy");
        }
        if (!isGiven && call.isWord(0, "xtrim")) {
            throw new CommandException("ERR syntax error, XTRIM must be called with a trimming strategy");
        }
        if (limit != NO_LIMIT && !isApproximate) {
            throw new CommandException("ERR syntax error, LIMIT cannot be used without the special ~ option");
        }
        long most = limit != NO_LIMIT
                ? limit
                : isApproximate
                        ? DEFAULT_BLOCKS * call.keys().packing().streamBlock().count()
                        : 0;
        return isGiven ? Optional.of(new StreamTrim(maxLength, minId, isApproximate, most)) : Optional.empty();
    }
}
