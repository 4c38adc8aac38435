package io.embeddedcluster.redis.internal.command.collection;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.data.ListValue;
import io.embeddedcluster.redis.internal.data.ListValue.End;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.List;
import java.util.Optional;

/** The commands for lists, except those that take values out at an end: see {@link ListPopCommands}. */
public final class ListCommands {

    private ListCommands() {}

    /** Adds the commands. */
    public static void addTo(CommandTable table) {
        table.add(CommandSpec.write("lpush", -3).withFlags("write", "denyoom", "fast"), call -> push(call, End.LEFT));
        table.add(CommandSpec.write("rpush", -3).withFlags("write", "denyoom", "fast"), call -> push(call, End.RIGHT));
        table.add(
                CommandSpec.write("lpushx", -3).withFlags("write", "denyoom", "fast"),
                call -> pushIfPresent(call, End.LEFT));
        table.add(
                CommandSpec.write("rpushx", -3).withFlags("write", "denyoom", "fast"),
                call -> pushIfPresent(call, End.RIGHT));
        table.add(CommandSpec.read("llen", 2).withFlags("readonly", "fast"), ListCommands::length);
        table.add(CommandSpec.read("lrange", 4), ListCommands::range);
        table.add(CommandSpec.read("lindex", 3), ListCommands::index);
        table.add(CommandSpec.read("lpos", -3), ListCommands::position);
        table.add(CommandSpec.write("lset", 4), ListCommands::set);
        table.add(CommandSpec.write("linsert", 5), ListCommands::insert);
        table.add(CommandSpec.write("lrem", 4).withFlags("write"), ListCommands::remove);
        table.add(CommandSpec.write("ltrim", 4).withFlags("write"), ListCommands::trim);
    }

    private static Optional<ListValue> list(Call call) {
        return call.keys().find(call.argument(1), ListValue.class);
    }

    private static Reply push(Call call, End end) {
        return push(call, call.keys().findOrAdd(call.argument(1), ListValue.class, ListValue::new), end);
    }

    private static Reply pushIfPresent(Call call, End end) {
        return list(call).map(list -> push(call, list, end)).orElse(Reply.of(0));
    }

    private static Reply push(Call call, ListValue list, End end) {
        call.argumentsFrom(2).forEach(element -> list.push(end, element));
        call.keys().changed(call.argument(1));
        return Reply.of(list.size());
    }

    private static Reply length(Call call) {
        return Reply.of(list(call).map(ListValue::size).orElse(0));
    }

    private static Reply range(Call call) {
        long start = call.whole(2);
        long stop = call.whole(3);
        return Reply.of(list(call).map(list -> list.range(start, stop)).orElse(List.of()).stream()
                .map(Reply::of)
                .toList());
    }

    private static Reply index(Call call) {
        Optional<ListValue> list = list(call);
        if (list.isEmpty()) {
            return Reply.NULL;
        }
        long index = call.whole(2);
        return list.filter(elements -> elements.has(index))
                .map(elements -> Reply.of(elements.get(elements.fromStart(index))))
                .orElse(Reply.NULL);
    }

    private static Reply position(Call call) {
        long rank = 1;
        long most = 1;
        long compared = 0;
        boolean hasCount = false;
        for (int i = 3; i < call.count(); i += 2) {
            if (i + 1 == call.count()) {
                throw CommandException.syntax();
            }
            if (call.isWord(i, "rank")) {
                rank = rank(call, i + 1);
            } else if (call.isWord(i, "count")) {
                hasCount = true;
                most = call.wholeFrom(0, i + 1, "ERR COUNT can't be negative");
            } else if (call.isWord(i, "maxlen")) {
                compared = call.wholeFrom(0, i + 1, "ERR MAXLEN can't be negative");
            } else {
                throw CommandException.syntax();
            }
        }
        List<Integer> found = list(call)
                .orElseGet(ListValue::new)
                .positions(call.argument(2), rank, unlimitedIfZero(most), unlimitedIfZero(compared));
        if (hasCount) {
            return Reply.of(found.stream().map(Reply::of).toList());
        }
        return found.isEmpty() ? Reply.NULL : Reply.of(found.get(0));
    }

    private static long rank(Call call, int index) {
        long rank = call.signedCount(index);
        if (rank == 0) {
            throw new CommandException(
                    "ERR RANK can't be zero: use 1 to start from the first match, 2 from the second ..."
                            + " or use negative to start from the end of the list");
        }
        return rank;
    }

    private static long unlimitedIfZero(long limit) {
        return limit == 0 ? Long.MAX_VALUE : limit;
    }

    // Reference redis#single-commands: `LSET` | refuses an index beyond 32 bits
    private static Reply set(Call call) {
        ListValue list = list(call).orElseThrow(() -> new CommandException("ERR no such key"));
        long index = call.whole(2);
        if (!list.has(index)) {
            throw new CommandException("ERR index out of range");
        }
        list.set(list.fromStart(index), call.argument(3));
        call.keys().changed(call.argument(1));
        return Reply.OK;
    }

    private static Reply insert(Call call) {
        boolean isAfter = call.isWord(2, "after");
        if (!isAfter && !call.isWord(2, "before")) {
            throw CommandException.syntax();
        }
        Optional<ListValue> list = list(call);
        if (list.isEmpty()) {
            return Reply.of(0);
        }
        int pivot = list.get().indexOf(call.argument(3));
        if (pivot < 0) {
            return Reply.of(-1);
        }
        list.get().add(isAfter ? pivot + 1 : pivot, call.argument(4));
        call.keys().changed(call.argument(1));
        return length(call);
    }

    private static Reply remove(Call call) {
        long most = call.whole(2);
        Bytes element = call.argument(3);
        int removed = list(call).map(list -> list.remove(element, most)).orElse(0);
        if (removed > 0) {
            call.keys().changed(call.argument(1));
        }
        return Reply.of(removed);
    }

    private static Reply trim(Call call) {
        long start = call.whole(2);
        long stop = call.whole(3);
        list(call).ifPresent(list -> {
            list.trim(start, stop);
            call.keys().changed(call.argument(1));
        });
        return Reply.OK;
    }
}
