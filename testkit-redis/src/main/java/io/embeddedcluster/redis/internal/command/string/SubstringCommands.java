package io.embeddedcluster.redis.internal.command.string;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.data.CommonSubsequence;
import io.embeddedcluster.redis.internal.data.CommonSubsequence.Match;
import io.embeddedcluster.redis.internal.data.StringValue;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.HeapCost;
import io.embeddedcluster.redis.internal.wire.HeapMeter;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The commands that read or change a part of a string. */
public final class SubstringCommands {

    /**
     * The size of one string value, as in Redis with the default of {@code proto-max-bulk-len}. A command that would make a longer
     * string gets an error.
     */
    @Limit("Redis")
    static final long MOST_BYTES = 512L << 20;

    private SubstringCommands() {}

    /** Adds the commands. */
    public static void addTo(CommandTable table) {
        table.add(CommandSpec.write("append", 3).withFlags("write", "denyoom", "fast"), SubstringCommands::append);
        table.add(CommandSpec.read("getrange", 4), SubstringCommands::range);
        table.add(CommandSpec.read("lcs", -3).withKeys(1, 2, 1), SubstringCommands::commonSubsequence);
        table.add(CommandSpec.write("setrange", 4), SubstringCommands::setRange);
        table.add(CommandSpec.read("strlen", 2).withFlags("readonly", "fast"), SubstringCommands::length);
        table.add(CommandSpec.read("substr", 4), SubstringCommands::range);
    }

    private static Reply length(Call call) {
        return Reply.of(BitCommands.string(call).length());
    }

    private static Reply append(Call call) {
        Bytes added = call.argument(2);
        StringValue value = BitCommands.string(call);
        requireLength((long) value.length() + added.length());
        if (call.keys().find(call.argument(1)).isEmpty()) {
            call.keys().put(call.argument(1), new StringValue(added));
            return Reply.of(added.length());
        }
        return put(call, value.length(), added);
    }

    private static Reply put(Call call, int offset, Bytes part) {
        StringValue value = BitCommands.changeable(call, (long) offset + part.length());
        value.put(offset, part);
        call.keys().changed(call.argument(1));
        return Reply.of(value.length());
    }

    private static void requireLength(long length) {
        if (length > MOST_BYTES) {
            throw new CommandException("ERR string exceeds maximum allowed size (proto-max-bulk-len)");
        }
    }

    private static Reply setRange(Call call) {
        long offset = call.whole(2);
        if (offset < 0) {
            throw new CommandException("ERR offset is out of range");
        }
        Bytes part = call.argument(3);
        StringValue value = BitCommands.string(call);
        if (part.length() == 0) {
            return Reply.of(value.length());
        }
        requireLength(Math.max(offset, offset + part.length()));
        return put(call, (int) offset, part);
    }

    private static Reply range(Call call) {
        long start = call.whole(2);
        long end = call.whole(3);
        StringValue string = BitCommands.string(call);
        int length = string.length();
        long from = Math.max(0, start < 0 ? start + length : start);
        long to = Math.min(length - 1L, Math.max(0, end < 0 ? end + length : end));
        boolean isEmpty = from > to || (start < 0 && end < 0 && start > end);
        return Reply.of(isEmpty ? Bytes.EMPTY : string.slice((int) from, (int) to + 1));
    }

    private static Reply commonSubsequence(Call call) {
        Bytes first = stringOfBoth(call, 1);
        Bytes second = stringOfBoth(call, 2);
        boolean wantsLength = false;
        boolean wantsMatches = false;
        boolean wantsMatchLengths = false;
        long leastLength = 0;
        for (int i = 3; i < call.count(); i++) {
            if (call.isWord(i, "len")) {
                wantsLength = true;
            } else if (call.isWord(i, "idx")) {
                wantsMatches = true;
            } else if (call.isWord(i, "withmatchlen")) {
                wantsMatchLengths = true;
            } else if (call.isWord(i, "minmatchlen") && i + 1 < call.count()) {
                leastLength = call.whole(++i);
            } else {
                throw CommandException.syntax();
            }
        }
        if (wantsLength && wantsMatches) {
            throw new CommandException("ERR If you want both the length and indexes, please just use IDX.");
        }
        long tableBytes = (first.length() + 1L) * (second.length() + 1L) * Integer.BYTES;
        if (tableBytes > MOST_BYTES) {
            throw new CommandException("ERR Insufficient memory, transient memory for LCS exceeds proto-max-bulk-len");
        }
        HeapMeter.require("The comparison", tableBytes + HeapCost.ofElement(0) * first.length());
        CommonSubsequence common = CommonSubsequence.of(first, second);
        if (wantsMatches) {
            return Reply.map(List.of(
                    Reply.of("matches"),
                    matches(common, leastLength, wantsMatchLengths),
                    Reply.of("len"),
                    Reply.of(common.length())));
        }
        return wantsLength ? Reply.of(common.length()) : Reply.of(common.in(first));
    }

    private static Bytes stringOfBoth(Call call, int index) {
        return call.keys()
                .find(call.argument(index))
                .map(value -> Optional.of(value)
                        .filter(StringValue.class::isInstance)
                        .map(string -> ((StringValue) string).bytes())
                        .orElseThrow(() -> new CommandException("ERR The specified keys must contain string values")))
                .orElse(Bytes.EMPTY);
    }

    private static Reply matches(CommonSubsequence common, long leastLength, boolean withLengths) {
        List<Reply> replies = new ArrayList<>();
        for (Match match : common.matches()) {
            if (match.length() >= leastLength) {
                List<Reply> parts = new ArrayList<>(
                        List.of(range(match.first(), match.length()), range(match.second(), match.length())));
                if (withLengths) {
                    parts.add(Reply.of(match.length()));
                }
                replies.add(Reply.of(parts));
            }
        }
        return Reply.of(replies);
    }

    private static Reply range(int start, int length) {
        return Reply.array(Reply.of(start), Reply.of(start + length - 1L));
    }
}
