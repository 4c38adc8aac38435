package io.embeddedcluster.redis.internal.command.stream;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.data.stream.StreamEntry;
import io.embeddedcluster.redis.internal.data.stream.StreamId;
import io.embeddedcluster.redis.internal.data.stream.StreamTrim;
import io.embeddedcluster.redis.internal.data.stream.StreamValue;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The commands for the entries of streams. */
public final class StreamCommands {

    private StreamCommands() {}

    /** Adds all commands for streams. */
    public static void addTo(CommandTable table) {
        StreamClaimCommands.addTo(table);
        StreamGroupCommands.addTo(table);
        StreamInfoCommands.addTo(table);
        StreamPendingCommands.addTo(table);
        StreamReadCommands.addTo(table);
        table.add(CommandSpec.write("xadd", -5).withFlags("write", "denyoom", "fast"), StreamCommands::add);
        table.add(CommandSpec.write("xdel", -3).withFlags("write", "fast"), StreamCommands::delete);
        table.add(CommandSpec.read("xlen", 2).withFlags("readonly", "fast"), StreamCommands::length);
        table.add(CommandSpec.read("xrange", -4), call -> range(call, false));
        table.add(CommandSpec.read("xrevrange", -4), call -> range(call, true));
        table.add(CommandSpec.write("xsetid", -3).withFlags("write", "denyoom", "fast"), StreamCommands::setId);
        table.add(CommandSpec.write("xtrim", -4).withFlags("write"), StreamCommands::trim);
    }

    private static Reply add(Call call) {
        StreamTrimOptions options = new StreamTrimOptions(call);
        int at = options.readFrom(2);
        boolean mustExist = false;
        while (call.isWord(at, "nomkstream")) {
            mustExist = true;
            at = options.readFrom(at + 1);
        }
        NewStreamId wanted = at < call.count() ? NewStreamId.parse(call.argument(at)) : NewStreamId.NEXT;
        Optional<StreamTrim> trim = options.result();
        List<Bytes> fields = call.argumentsFrom(Math.min(at + 1, call.count()));
        if (fields.isEmpty() || fields.size() % 2 == 1) {
            throw new CommandException("ERR wrong number of arguments for 'xadd' command");
        }
        wanted.requireNotZero();
        Bytes key = call.argument(1);
        Optional<StreamValue> present = call.keys().find(key, StreamValue.class);
        if (present.isEmpty() && mustExist) {
            return Reply.NULL;
        }
        StreamId id = wanted.after(present.map(StreamValue::lastId).orElse(StreamId.MIN), call.nowMillis());
        StreamValue stream = call.keys().findOrAdd(key, StreamValue.class, StreamValue::new);
        stream.add(new StreamEntry(id, fields));
        List<Bytes> effect = new ArrayList<>(List.of(call.argument(0), key));
        if (trim.isPresent()) {
            if (stream.trim(trim.get()) > 0) {
                call.addEvent(key, "xtrim");
            }
            effect.addAll(exactTrim(stream));
        }
        effect.add(Bytes.of(id.toString()));
        effect.addAll(fields);
        call.replaceEffects(List.of(effect));
        call.keys().changed(key);
        return StreamSyntax.reply(id);
    }

    /** {@return options that give a replica the same entries, however the trimming was limited} */
    private static List<Bytes> exactTrim(StreamValue stream) {
        return Call.command("MAXLEN", "=", stream.length());
    }

    private static Reply trim(Call call) {
        StreamTrimOptions options = new StreamTrimOptions(call);
        if (options.readFrom(2) < call.count()) {
            throw CommandException.syntax();
        }
        StreamTrim trim = options.result().orElseThrow();
        Bytes key = call.argument(1);
        Optional<StreamValue> stream = call.keys().find(key, StreamValue.class);
        int removed = stream.map(value -> value.trim(trim)).orElse(0);
        if (removed > 0) {
            List<Bytes> effect = new ArrayList<>(List.of(call.argument(0), key));
            effect.addAll(exactTrim(stream.get()));
            call.replaceEffects(List.of(effect));
            call.keys().changed(key);
        }
        return Reply.of(removed);
    }

    private static Reply delete(Call call) {
        Bytes key = call.argument(1);
        Optional<StreamValue> stream = call.keys().find(key, StreamValue.class);
        if (stream.isEmpty()) {
            return Reply.of(0);
        }
        long deleted = StreamSyntax.ids(call.argumentsFrom(2)).stream()
                .filter(stream.get()::delete)
                .count();
        if (deleted > 0) {
            call.keys().changed(key);
        }
        return Reply.of(deleted);
    }

    private static Reply length(Call call) {
        return Reply.of(call.keys()
                .find(call.argument(1), StreamValue.class)
                .map(StreamValue::length)
                .orElse(0));
    }

    private static Reply range(Call call, boolean isReverse) {
        StreamId from = StreamSyntax.from(call.argument(isReverse ? 3 : 2));
        StreamId to = StreamSyntax.to(call.argument(isReverse ? 2 : 3));
        long count = Long.MAX_VALUE;
        for (int at = 4; at < call.count(); at += 2) {
            if (!call.isWord(at, "count") || at + 1 == call.count()) {
                throw CommandException.syntax();
            }
            count = call.whole(at + 1);
        }
        Optional<StreamValue> stream = call.keys().find(call.argument(1), StreamValue.class);
        if (stream.isEmpty()) {
            return Reply.array();
        }
        if (count <= 0) {
            return Reply.NULL_ARRAY;
        }
        Collection<StreamEntry> entries =
                isReverse ? stream.get().reverseRange(from, to) : stream.get().range(from, to);
        return StreamSyntax.first(count, entries, StreamSyntax::reply);
    }

    private static Reply setId(Call call) {
        StreamId id = StreamSyntax.id(call.argument(2));
        Optional<Long> added = Optional.empty();
        StreamId deleted = StreamId.MIN;
        for (int at = 3; at < call.count(); at += 2) {
            if (at + 1 < call.count() && call.isWord(at, "entriesadded")) {
                added = Optional.of(call.whole(at + 1));
                if (added.get() < 0) {
                    throw new CommandException("ERR entries_added must be positive");
                }
            } else if (at + 1 < call.count() && call.isWord(at, "maxdeletedid")) {
                deleted = StreamSyntax.id(call.argument(at + 1));
                if (deleted.isAfter(id)) {
                    throw new CommandException(
                            "ERR The ID specified in XSETID is smaller than the provided max_deleted_entry_id");
                }
            } else {
                throw CommandException.syntax();
            }
        }
        StreamValue stream = call.keys()
                .find(call.argument(1), StreamValue.class)
                .orElseThrow(() -> new CommandException("ERR no such key"));
        requireConsistent(stream, id, added);
        stream.setLastId(
                id,
                added.orElse(stream.addedCount()),
                deleted.equals(StreamId.MIN) ? stream.highestDeletedId() : deleted);
        call.replaceEffects(List.of(call.argumentsFrom(0)));
        call.addEvent(call.argument(1), "xsetid");
        return Reply.OK;
    }

    private static void requireConsistent(StreamValue stream, StreamId id, Optional<Long> added) {
        if (stream.highestDeletedId().isAfter(id)) {
            throw new CommandException("ERR The ID specified in XSETID is smaller than current max_deleted_entry_id");
        }
        if (!stream.after(id).isEmpty()) {
            throw new CommandException("ERR The ID specified in XSETID is smaller than the target stream top item");
        }
        if (added.isPresent() && added.get() < stream.length()) {
            throw new CommandException(
                    "ERR The entries_added specified in XSETID is smaller than the target stream length");
        }
    }
}
