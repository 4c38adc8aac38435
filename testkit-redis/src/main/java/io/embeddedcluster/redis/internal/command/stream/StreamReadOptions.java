package io.embeddedcluster.redis.internal.command.stream;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The arguments of {@code XREAD} and {@code XREADGROUP}.
 *
 * @param timeout how long the client waits for entries; zero means forever, and empty means not at all
 * @param limit the highest number of entries of each stream
 * @param reader the name of a group, then the name of a consumer; no names for {@code XREAD}
 * @param isAcknowledged whether the consumer need not acknowledge the entries
 * @param keys of the streams
 * @param positions after which the client reads, one for each key
 */
record StreamReadOptions(
        Optional<Duration> timeout,
        long limit,
        List<Bytes> reader,
        boolean isAcknowledged,
        List<Bytes> keys,
        List<Bytes> positions) {

    private static final int FIRST_OPTION_AFTER_GROUP = 4;

    /** {@return the keys of a request, which the server needs before it checks the other arguments} */
    static List<Bytes> keys(List<Bytes> request) {
        int at = request.get(0).isWord("xreadgroup") ? FIRST_OPTION_AFTER_GROUP : 1;
        while (at < request.size() && !request.get(at).isWord("streams")) {
            at++;
        }
        int first = Math.min(at + 1, request.size());
        return request.subList(first, first + (request.size() - first) / 2);
    }

    /** @param isGroup whether the command is {@code XREADGROUP} */
    static StreamReadOptions parse(Call call, boolean isGroup) {
        Optional<Duration> timeout = Optional.empty();
        long limit = Long.MAX_VALUE;
        List<Bytes> reader = List.of();
        boolean isAcknowledged = false;
        int at = 1;
        while (at < call.count()) {
            int values = call.count() - at - 1;
            if (values > 0 && call.isWord(at, "block")) {
                timeout = Optional.of(call.timeoutMillis(at + 1));
                at += 2;
            } else if (values > 0 && call.isWord(at, "count")) {
                long count = call.whole(at + 1);
                limit = count > 0 ? count : Long.MAX_VALUE;
                at += 2;
            } else if (values > 0 && call.isWord(at, "streams")) {
                break;
            } else if (values > 1 && call.isWord(at, "group")) {
                requireGroup(isGroup, "GROUP");
                reader = call.argumentsFrom(at + 1).subList(0, 2);
                at += 3;
            } else if (call.isWord(at, "noack")) {
                requireGroup(isGroup, "NOACK");
                isAcknowledged = true;
                at++;
            } else {
                throw CommandException.syntax();
            }
        }
        if (at == call.count()) {
            throw CommandException.syntax();
        }
        List<Bytes> streams = call.argumentsFrom(at + 1);
        int half = streams.size() / 2;
        if (streams.size() != 2 * half) {
            throw new CommandException("ERR Unbalanced '" + (isGroup ? "xreadgroup" : "xread")
                    + "' list of streams: for each stream key an ID or '" + (isGroup ? '>' : '$')
                    + "' must be specified.");
        }
        if (isGroup && reader.isEmpty()) {
            throw new CommandException("ERR Missing GROUP option for XREADGROUP");
        }
        return new StreamReadOptions(
                timeout, limit, reader, isAcknowledged, streams.subList(0, half), streams.subList(half, 2 * half));
    }

    private static void requireGroup(boolean isGroup, String option) {
        if (!isGroup) {
            throw new CommandException(
                    "ERR The " + option + " option is only supported by XREADGROUP. You called XREAD instead.");
        }
    }
}
